import { serviceOf } from "../../mixins/kit/moleculer.ts";
import { relayMixin } from "../../mixins/service/relay-mixin.ts";

export default serviceOf("relay", { mixins: [relayMixin()] });
