/** Fails the running test if a filter has `undefined`: an optional condition must be left out. */
process.on("warning", (warning) => {
  if (warning.code === "BACKBONE_UNDEFINED_FILTER") throw warning;
});
