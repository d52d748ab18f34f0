import { conflict } from "#backbone/basics";

export const ReviewTooEarlyError = conflict(
  "REVIEW_TOO_EARLY",
  "A job can be reviewed after it is completed.",
);
export const ReviewTwiceError = conflict(
  "REVIEW_TWICE",
  "You have already reviewed this job.",
);
