/** Reminds several payers, with one PDF of all letters. */
import type { VNode } from "preact";
import { api, download } from "../../api/api.ts";
import { ApiError } from "../../api/problem.ts";
import { texts } from "../../language/texts.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { Check } from "../../ui/fields.tsx";
import type { Values } from "../../ui/form.tsx";
import { InputError } from "../../ui/problem.tsx";
import { tell } from "../../ui/toast.tsx";
import { UndecidedCredits } from "./undecided-credits.tsx";

const t = texts("money/reminders");
const explain: Readonly<Record<string, string>> = texts("money/reminders/explain");

const LETTERS_PER_FILE = 100;

interface Payer {
  id: string;
  name: string;
}
export interface Outcome {
  messages: number;
  letterIds: string[];
  refused: (Payer & { code: string })[];
}

/** @returns the code of a refusal */
const remind = (id: string, way: "message" | "letter"): Promise<string | undefined> =>
  api.post("/payer-accounts/{id}/remind", { path: { id }, body: { way } }).then(
    () => undefined,
    (error: unknown) => {
      if (error instanceof ApiError && error.status === 409) return error.code;
      throw error;
    },
  );

async function downloadLetters(ids: readonly string[]): Promise<void> {
  for (let at = 0; at < ids.length; at += LETTERS_PER_FILE)
    await download(`${t.files}.pdf`, "get", "/reminders.pdf", {
      query: { accountIds: ids.slice(at, at + LETTERS_PER_FILE) },
    });
}

async function remindAll(
  payers: readonly Payer[],
  onlyLetters: boolean,
): Promise<Outcome> {
  const outcome: Outcome = { messages: 0, letterIds: [], refused: [] };
  try {
    // A payer has a row for each currency.
    for (const [id, name] of new Map(payers.map((one) => [one.id, one.name]))) {
      const first = onlyLetters ? "PAYER_UNREACHABLE" : await remind(id, "message");
      const code = first === "PAYER_UNREACHABLE" ? await remind(id, "letter") : first;
      if (code) outcome.refused.push({ id, name, code });
      else if (first) outcome.letterIds.push(id);
      else outcome.messages++;
    }
  } finally {
    // Also after a failure, because these letters now count as sent.
    await downloadLetters(outcome.letterIds);
  }
  return outcome;
}

export function RemindMany({
  of,
  onDone,
}: {
  of: readonly (Payer & { buildingId: string })[];
  onDone: (outcome: Outcome) => void;
}): VNode {
  const submit = async ({ text }: Values): Promise<void> =>
    onDone(await remindAll(of, text("way") === "letter"));
  return (
    <DialogButton title={t.remind} onSubmit={submit}>
      <UndecidedCredits of={of} />
      <fieldset class="mb-3">
        <legend class="fs-6">{t.manyHelp({ count: of.length })}</legend>
        <Check type="radio" name="way" value="message" label={t.preferMessage} initial />
        <Check type="radio" name="way" value="letter" label={t.allByLetter} />
      </fieldset>
    </DialogButton>
  );
}

export const Reminded = ({
  of: { messages, letterIds, refused },
}: {
  of: Outcome;
}): VNode => (
  <div
    class={`alert alert-${refused.length > 0 ? "warning" : "success"} d-print-none`}
    role="status"
  >
    <div class="d-flex flex-wrap align-items-center justify-content-between gap-2">
      {t.sent({ messages, letters: letterIds.length })}
      {letterIds.length > 0 && (
        <ActionButton class="btn-sm" onClick={() => downloadLetters(letterIds)}>
          {t.downloadAgain}
        </ActionButton>
      )}
    </div>
    {refused.map(({ id, name, code }) => (
      <div key={id}>
        <a class="alert-link" href={`/app/money/payers/${id}`}>
          {name}
        </a>
        : {explain[code] ?? t.notReminded}
      </div>
    ))}
  </div>
);

/** The planned reminders that have reached nobody. */
export function PrintDueLetters({
  buildingIds,
}: {
  buildingIds: readonly string[];
}): VNode {
  async function print(): Promise<void> {
    const due: Payer[] = [];
    for (const id of buildingIds) {
      const { items } = await api.get("/buildings/{id}/reminders", { path: { id } });
      due.push(
        ...items.flatMap(({ accountId, name, isLetterDue }) =>
          isLetterDue ? { id: accountId, name } : [],
        ),
      );
    }
    const { refused } = await remindAll(due, true);
    if (refused.length > 0)
      throw new InputError(
        t.noLetterFor({ names: refused.map(({ name }) => name).join(", ") }),
      );
    if (due.length === 0) tell(t.noneDue);
  }
  return <ActionButton onClick={print}>{t.printDue}</ActionButton>;
}
