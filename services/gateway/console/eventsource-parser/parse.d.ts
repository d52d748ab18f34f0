/** Provides the types for `./parse.js`, which the gateway serves from the npm package `eventsource-parser`. */
export { createParser } from "eventsource-parser";
