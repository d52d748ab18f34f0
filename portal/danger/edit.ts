/** Decides whether the edit of a text that has already arrived is too urgent to wait for the user's decision. */
import { api } from "../api/api.ts";
import { findAddedText } from "../ui/edits.ts";

interface Report {
  text: string;
  /** The user's answer: an emergency (true), no danger (false), or none. */
  isEmergency: unknown;
}

async function detect(text: string): Promise<string | undefined> {
  if (!text) return undefined;
  return (await api.post("/danger-checks", { body: { text } })).danger?.kind;
}

/** Returns whether the edit reports a danger that the text which has arrived did not report. */
export async function addsDanger(arrived: Report, edited: Report): Promise<boolean> {
  if (edited.isEmergency === false) return false;
  try {
    const known = arrived.isEmergency === false ? undefined : await detect(arrived.text);
    if (edited.isEmergency && !arrived.isEmergency && !known) return true;
    // The added words are checked apart too, because a check names only one danger.
    for (const text of new Set([edited.text, findAddedText(edited.text, arrived.text)]))
      if (![undefined, known].includes(await detect(text))) return true;
    return false;
  } catch {
    // A text that arrives twice does less harm than a danger that waits.
    return true;
  }
}
