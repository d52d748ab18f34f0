/** Identifies the text that an AI result, such as a summary, is about. */

export interface Subject {
  type: "ticket" | "post" | "comment" | "message";
  id: string;
}
