/** The types for `./lit-html.js`. The server sends the npm package lit-html under that name. */
export * from "lit-html";
