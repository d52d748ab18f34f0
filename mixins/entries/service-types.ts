/**
 * Import this entry point to add `consumes`, `whilePaused` and `transaction` to Moleculer's own types. The main entry
 * point does not add them, because a service without the library's mixins may use these names for something else.
 */

import type { OutboxMethods } from "../outbox.mixin.ts";
import type { Consumes } from "../service/consumes.ts";
import type { BackboneService } from "../service/schema-types.ts";

declare module "moleculer" {
  interface ServiceSchema {
    consumes?: Consumes<BackboneService>;
    whilePaused?: string;
  }
  interface Service {
    transaction: OutboxMethods["transaction"];
  }
}
