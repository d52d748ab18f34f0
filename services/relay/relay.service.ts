import { relayMixin } from "#backbone";
import { serviceOf } from "#backbone/support";

export default serviceOf("relay", { mixins: [relayMixin()] });
