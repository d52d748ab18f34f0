/** Teaches Moleculer's types `consumes` and `this.transaction`. */
import type { Service } from "moleculer";
import type { Untyped } from "../contracts/contract.ts";
import type { Consumes } from "./consumes.ts";
import type { OutboxMethods } from "./outbox-mixin.ts";

/** `this` in a service with one of the mixins. */
export type BackboneService = Service<Untyped> & OutboxMethods & Untyped;

declare module "moleculer" {
  interface ServiceSchema<TSettings, TMethods, TVars, TThis> {
    consumes?: Consumes<TThis & OutboxMethods>;
  }
  interface ServiceBroker {
    /** Moleculer's own signature makes `this` of type `any`, which leaves `tx` without a type. */
    createService(
      schema: ServiceSchema<Untyped, Untyped, Untyped, BackboneService> & {
        mixins: unknown[];
      } & Untyped,
    ): Service;
  }
}
