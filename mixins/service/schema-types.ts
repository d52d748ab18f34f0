/** Types for services with `consumes` and `this.transaction`. They fit Moleculer 0.14 and 0.15, whose own types differ. */
import type { Context, Service } from "moleculer";
import type { Untyped } from "../contracts/contract.ts";
import type { OutboxMethods } from "../outbox.mixin.ts";
import type { Consumes } from "./consumes.ts";

/** `this` in a service with one of the mixins. */
export type BackboneService = Service<Untyped> & OutboxMethods & Untyped;

// biome-ignore lint/suspicious/noExplicitAny: as in Moleculer's own handlers
type Handler = (this: BackboneService, ctx: Context<any, any>) => unknown;
type Handlers = Record<
  string,
  Handler | boolean | { handler?: Handler; [option: string]: unknown }
>;

/** The schema of such a service, for those that are declared apart from `createService`. */
export type BackboneSchema = {
  name: string;
  mixins: object[];
  consumes?: Consumes<BackboneService>;
  actions?: Handlers;
  events?: Handlers;
  hooks?: Record<string, Record<string, Hook | string | (Hook | string)[]>>;
  [option: string]: unknown;
} & ThisType<BackboneService>;

// biome-ignore lint/suspicious/noExplicitAny: as in Moleculer's own hooks
type Hook = (this: BackboneService, ctx: Context<any, any>, result: any) => unknown;

declare module "moleculer" {
  interface ServiceBroker {
    /** Moleculer's own signature leaves `this.transaction` and the handlers without types. */
    createService(schema: BackboneSchema): Service;
  }
}
