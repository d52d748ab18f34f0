/** Keeps what a user has sent about a danger in a conversation or under a post, until they report or dismiss it. */
import { useEffect, useReducer } from "preact/hooks";
import { SubmissionError } from "../api/problem.ts";
import { dropDraft, loadDraft, saveDraft } from "../ui/drafts.ts";
import { type Danger, useDangerCheck } from "./hooks.ts";

export const MAX_DESCRIPTION_LENGTH = 5_000;

interface Stored {
  /** All texts since the danger was found. Until then, it is the last text and those that are not checked yet. */
  texts: string[];
  danger: Danger;
}

export interface SentTexts {
  /** The id of the conversation or post. */
  id: string;
  text: string;
  danger: Danger;
  /** Waits for the request that sends a text, and keeps the text if it or an earlier version has arrived. */
  add(text: string, request: Promise<unknown>): Promise<void>;
  dismiss(): void;
}

const toDraftName = (id: string): string => `sent/${id}`;

function load(id: string): Stored {
  const json = loadDraft(toDraftName(id)).get("json")?.value;
  return json ? JSON.parse(json) : { texts: [], danger: null };
}

export const dropSentTexts = (id: string): void => dropDraft(toDraftName(id));

export function useSentTexts(id: string): SentTexts {
  const [, render] = useReducer<number, void>((count) => count + 1, 0);
  function save(changes: Partial<Stored>): void {
    const value = JSON.stringify({ ...load(id), ...changes });
    saveDraft(toDraftName(id), new Map([["json", { value, base: "" }]]));
    render();
  }
  const { texts, danger } = load(id);
  const text = texts.join("\n").slice(0, MAX_DESCRIPTION_LENGTH);
  const check = useDangerCheck(danger ? "" : text);
  useEffect(() => {
    if (danger || !text || check.checkedText !== text) return;
    // The last text is kept, because the next one may complete its sentence.
    save(check.danger ? { danger: check.danger } : { texts: texts.slice(-1) });
  }, [text, check.checkedText]);
  return {
    id,
    text,
    danger,
    async add(sentText, request) {
      const keep = () => sentText && save({ texts: [...load(id).texts, sentText] });
      await request.then(keep, (error: unknown) => {
        if (error instanceof SubmissionError) keep();
        throw error;
      });
    },
    dismiss() {
      dropSentTexts(id);
      render();
    },
  };
}
