export { type FindPageOptions, findPage } from "#backbone/support";
