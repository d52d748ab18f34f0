import type { ServiceSchema } from "moleculer";
import { relayMixin } from "#backbone";

export default { name: "relay", mixins: [relayMixin()] } satisfies ServiceSchema;
