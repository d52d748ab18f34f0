export { type FindPageOptions, findPage } from "#backbone/internal";
