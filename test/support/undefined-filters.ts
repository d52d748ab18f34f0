/** Fails the running test if a MongoDB filter contains `undefined`. Code must omit an optional condition instead. */
process.on("warning", (warning) => {
  if (warning.code === "BACKBONE_UNDEFINED_FILTER") throw warning;
});
