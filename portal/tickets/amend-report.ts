/** Handles the edit of a new ticket whose first version has already arrived. */
import { api, type Input, type Ticket } from "../api/api.ts";
import type { Amendment } from "../api/send-once.ts";
import { addsDanger } from "../danger/edit.ts";
import { t as danger } from "../danger/words.ts";
import { texts } from "../language/texts.ts";
import { findAddedText } from "../ui/edits.ts";

type Report = NonNullable<Input<"post", "/tickets">["body"]>;

const MAX_COMMENT_LENGTH = 5_000;
const categories = texts("tickets/categories");

const readText = ({ title, description }: Report): string =>
  [...new Set([title, description])].join("\n");

export const isUrgentEdit = (arrived: Report, edited: Report): Promise<boolean> =>
  addsDanger(
    { text: readText(arrived), isEmergency: arrived.isEmergency },
    { text: readText(edited), isEmergency: edited.isEmergency },
  );

/**
 * Adds what the reporter has changed to her ticket as a comment.
 * @param place the name of the place that the edited report is about
 */
export const amendByComment = (edited: Report, place: string): Amendment<Ticket> => ({
  isUrgent: (arrived) => isUrgentEdit(arrived, edited),
  async send({ id }, arrived: Report) {
    const isChanged = (field: keyof Report): boolean => edited[field] !== arrived[field];
    const { isEmergency, category = "other" } = edited;
    const changes = [
      findAddedText(readText(edited), readText(arrived)),
      isChanged("unitId") && place,
      isChanged("category") && categories[category],
      isChanged("priority") &&
        (edited.priority === "high" ? danger.hurry : danger.normal),
      isChanged("isEmergency") && isEmergency && danger.yes,
    ];
    const text = changes.filter(Boolean).join("\n") || readText(edited);
    await api.post("/tickets/{id}/comments", {
      path: { id },
      body: { body: text.slice(0, MAX_COMMENT_LENGTH), isEmergency },
    });
  },
});
