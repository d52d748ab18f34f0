/** Sends payment reminders to several payers at once, and downloads their letters together as a PDF. */
import type { VNode } from "preact";
import { api, download } from "../../api/api.ts";
import { ApiError } from "../../api/problem.ts";
import { texts } from "../../language/texts.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { CheckField } from "../../ui/fields.tsx";
import type { FormValues } from "../../ui/form.tsx";
import { InputError } from "../../ui/problem.tsx";
import { showToast } from "../../ui/toast.tsx";
import { OpenTransfersWarning } from "./open-transfers-warning.tsx";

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
  rejectedPayers: (Payer & { code: string })[];
}

/**
 * Sends a payment reminder to one payer.
 * @returns the error code if the API rejects the reminder with a conflict, and undefined on success
 */
const remind = (id: string, channel: "message" | "letter"): Promise<string | undefined> =>
  api.post("/payer-accounts/{id}/remind", { path: { id }, body: { way: channel } }).then(
    () => undefined,
    (error: unknown) => {
      if (error instanceof ApiError && error.status === 409) return error.code;
      throw error;
    },
  );

async function downloadLetters(ids: readonly string[]): Promise<void> {
  for (let offset = 0; offset < ids.length; offset += LETTERS_PER_FILE)
    await download(`${t.files}.pdf`, "get", "/reminders.pdf", {
      query: { accountIds: ids.slice(offset, offset + LETTERS_PER_FILE) },
    });
}

async function remindAll(
  payers: readonly Payer[],
  onlyLetters: boolean,
): Promise<Outcome> {
  const outcome: Outcome = { messages: 0, letterIds: [], rejectedPayers: [] };
  try {
    // The map removes duplicates, because the table has one row per payer and currency.
    for (const [id, name] of new Map(payers.map((payer) => [payer.id, payer.name]))) {
      const messageError = onlyLetters
        ? "PAYER_UNREACHABLE"
        : await remind(id, "message");
      const code =
        messageError === "PAYER_UNREACHABLE" ? await remind(id, "letter") : messageError;
      if (code) outcome.rejectedPayers.push({ id, name, code });
      else if (messageError) outcome.letterIds.push(id);
      else outcome.messages++;
    }
  } finally {
    // The letters are downloaded even after an error, because the server already counts them as sent.
    await downloadLetters(outcome.letterIds);
  }
  return outcome;
}

export function RemindMany({
  payers,
  onDone,
}: {
  payers: readonly (Payer & { buildingId: string; overdue: number })[];
  onDone: (outcome: Outcome) => void;
}): VNode {
  const debtorIds = new Set(payers.flatMap(({ id, overdue }) => (overdue > 0 ? id : [])));
  const submit = async ({ text }: FormValues): Promise<void> =>
    onDone(await remindAll(payers, text("way") === "letter"));
  return (
    <DialogButton title={t.remind} onSubmit={submit}>
      <OpenTransfersWarning payers={payers} />
      <fieldset class="mb-3">
        <legend class="fs-6">{t.manyHelp({ count: debtorIds.size })}</legend>
        <CheckField
          type="radio"
          name="way"
          value="message"
          label={t.preferMessage}
          initial
        />
        <CheckField type="radio" name="way" value="letter" label={t.allByLetter} />
      </fieldset>
    </DialogButton>
  );
}

export const ReminderOutcome = ({
  outcome: { messages, letterIds, rejectedPayers },
}: {
  outcome: Outcome;
}): VNode => (
  <div
    class={`alert alert-${rejectedPayers.length > 0 ? "warning" : "success"} d-print-none`}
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
    {rejectedPayers.map(({ id, name, code }) => (
      <div key={id}>
        <a class="alert-link" href={`/app/money/payers/${id}`}>
          {name}
        </a>
        : {explain[code] ?? t.notReminded}
      </div>
    ))}
  </div>
);

/** A button that prints letters for the scheduled reminders that could not be delivered as a message. */
export function PrintDueLetters({
  buildingIds,
}: {
  buildingIds: readonly string[];
}): VNode {
  async function print(): Promise<void> {
    const duePayers: Payer[] = [];
    for (const id of buildingIds) {
      const { items } = await api.get("/buildings/{id}/reminders", { path: { id } });
      duePayers.push(
        ...items.flatMap(({ accountId, name, isLetterDue }) =>
          isLetterDue ? { id: accountId, name } : [],
        ),
      );
    }
    const { rejectedPayers } = await remindAll(duePayers, true);
    if (rejectedPayers.length > 0)
      throw new InputError(
        t.noLetterFor({ names: rejectedPayers.map(({ name }) => name).join(", ") }),
      );
    if (duePayers.length === 0) showToast(t.noneDue);
  }
  return <ActionButton onClick={print}>{t.printDue}</ActionButton>;
}
