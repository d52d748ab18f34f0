/**
 * Provides the types for `./uplot.js`. That file is not in this folder, because the gateway serves it from the npm
 * package `uplot`.
 */
export { default } from "uplot";
