/** The text that a result is about. */

export interface Subject {
  type: "ticket" | "post" | "comment" | "message";
  id: string;
}
