/**
 * The components for payment reminders: the buttons that remind a payer, the warnings about delayed reminders, and the
 * list of letters to print.
 */

import type { VNode } from "preact";
import { api, download, type PayerAccount } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { formatDay, formatMoney } from "../../language/format.ts";
import { texts } from "../../language/texts.ts";
import { useBuilding } from "../../shell/person.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { Card } from "../../ui/page.tsx";
import { showToast } from "../../ui/toast.tsx";
import { OpenTransfersWarning } from "./open-transfers-warning.tsx";
import { PrintDueLetters } from "./remind-many.tsx";

const t = texts("money/reminders");
const waitReasons = texts("money/reminders/waits");
const explain = texts("money/reminders/explain");

const PATH_BY_WAIT_REASON = {
  statement: "/app/money/bank",
  gap: "/app/money/bank",
  transfers: "/app/money/transfers",
};

const useReminders = (id: string) =>
  useApi("/buildings/{id}/reminders", { path: { id } }).data;

async function printLetter(id: string, name: string): Promise<void> {
  const path = { id };
  await api.post("/payer-accounts/{id}/remind", { path, body: { way: "letter" } });
  await download(`${t.file({ name })}.pdf`, "get", "/payer-accounts/{id}/reminder.pdf", {
    path,
  });
}

export function RemindButtons({ account }: { account: PayerAccount }): VNode | null {
  const { id, name } = account;
  if (!account.balances.some(({ overdue }) => overdue > 0)) return null;
  return (
    <>
      <DialogButton
        title={t.remind}
        explain={explain}
        onSubmit={async () => {
          await api.post("/payer-accounts/{id}/remind", { path: { id }, body: {} });
          showToast(t.reminded);
        }}
      >
        <p>{t.remindHelp({ name })}</p>
        <OpenTransfersWarning payers={[account]} />
      </DialogButton>
      <DialogButton
        title={t.byLetter}
        explain={explain}
        onSubmit={() => printLetter(id, name)}
      >
        <p>{t.letterHelp({ name })}</p>
        <OpenTransfersWarning payers={[account]} />
      </DialogButton>
    </>
  );
}

/**
 * Warns of scheduled reminders that are due but still wait, for example for a missing bank statement.
 * @param accountId limits the warning to one payer. By default, it covers all payers of the building.
 */
export function WaitingReminders(props: {
  buildingId: string;
  accountId?: string;
}): VNode {
  const { items = [], bankBookedUntil } = useReminders(props.buildingId) ?? {};
  const overdueReminders = items.filter(
    ({ accountId, nextAt }) =>
      accountId === (props.accountId ?? accountId) &&
      nextAt &&
      Date.parse(nextAt) <= Date.now(),
  );
  return (
    <>
      {Object.entries(PATH_BY_WAIT_REASON).map(([waitReason, href]) => {
        const days = overdueReminders
          .flatMap(
            (reminder) =>
              (reminder.waitsFor === waitReason && reminder.waitingDueOn) || [],
          )
          .sort();
        const [firstDueDay] = days;
        return (
          firstDueDay && (
            <p key={waitReason} class="alert alert-warning">
              <a class="alert-link" href={href}>
                {t.waiting({ count: days.length })}
              </a>{" "}
              {waitReasons[waitReason as keyof typeof PATH_BY_WAIT_REASON]({
                due: formatDay(firstDueDay),
                booked: formatDay(bankBookedUntil ?? firstDueDay),
              })}
            </p>
          )
        );
      })}
    </>
  );
}

export function DueLetters(): VNode | null {
  const { id } = useBuilding();
  const letters = useReminders(id)?.items.filter((reminder) => reminder.isLetterDue);
  if (!letters?.length) return null;
  return (
    <Card title={t.letters}>
      <p>{t.lettersHelp}</p>
      {letters.map(({ accountId, name, overdue, currency }) => (
        <div
          key={accountId + currency}
          class="d-flex flex-wrap align-items-center gap-2 mb-2"
        >
          <a class="me-auto" href={`/app/money/payers/${accountId}`}>
            {name}
          </a>
          {formatMoney(overdue, currency)}
          <ActionButton explain={explain} onClick={() => printLetter(accountId, name)}>
            {t.print}
          </ActionButton>
        </div>
      ))}
      {letters.length > 1 && <PrintDueLetters buildingIds={[id]} />}
    </Card>
  );
}
