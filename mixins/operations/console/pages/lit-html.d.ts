/** The server sends the file of the npm package under this name. */
export * from "lit-html";
