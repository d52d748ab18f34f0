/** The page for uploading a bank statement. A preview is shown before the statement is booked. */

import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api } from "../../api/api.ts";
import { refetchAll, useApi, useList } from "../../api/hooks.ts";
import { ClosedPeriodNotice } from "../../invoices/closed-period-notice.tsx";
import { formatDateTime } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { TableImport } from "../../tables/table-import.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { TextArea } from "../../ui/fields.tsx";
import { PagedList } from "../../ui/loaded.tsx";
import { Badge, Heading, Row, Rows } from "../../ui/page.tsx";
import { showToast } from "../../ui/toast.tsx";
import { MoneyPage, SetUpFirst } from "../money-page.tsx";
import { t as moneyTexts } from "../words.ts";
import { AllStatements } from "./all-statements.tsx";
import { Differences } from "./differences.tsx";
import { OpeningBalance } from "./opening.tsx";
import {
  MAX_FILE_NAME_LENGTH,
  Preview,
  type Props,
  StatementPeriod,
} from "./preview.tsx";
import { columns, explain, t } from "./words.ts";

export default function Statements(): VNode {
  return (
    <MoneyPage allBuildingsView={<AllStatements />}>
      {({ iban, currency }) =>
        iban ? <Upload currency={currency} /> : <SetUpFirst>{t.needsIban}</SetUpFirst>
      }
    </MoneyPage>
  );
}

function Upload({ currency }: { currency: string | null }): VNode {
  const { id } = useBuilding();
  const { route } = useLocation();
  const path = { id };
  // A difference without `from` means that the opening balance is missing. It is left out, because `OpeningBalance`
  // already says so.
  const gaps =
    useApi("/buildings/{id}/bank-account", { path }).data?.differences.filter(
      ({ from }) => from,
    ) ?? [];
  const statements = useList("/buildings/{id}/statements", { path });
  const withdrawn = statements.data?.filter(({ withdrawal }) => withdrawal?.isDone);
  return (
    <>
      <TableImport
        request={(file, query) =>
          api.post("/buildings/{id}/statements", {
            path,
            file,
            query: { ...query, name: file.name.slice(-MAX_FILE_NAME_LENGTH) },
          })
        }
        dependsOn={`${withdrawn?.length}`}
        columns={columns}
        repeatableColumns={["text"]}
        accept=""
        help={t.fileHelp}
        submit={t.bookStatement}
        explain={explain}
        onDone={() => {
          showToast(t.statementBooked);
          route("/app/money/transfers");
        }}
      >
        {(preview) => <Preview statement={preview} currency={currency} />}
      </TableImport>
      {currency && <OpeningBalance currency={currency} />}
      <Heading text={t.uploaded} />
      {currency && gaps.length > 0 && (
        <div class="alert alert-warning">
          <Differences warnings={gaps} currency={currency} />
        </div>
      )}
      <PagedList query={statements} empty={moneyTexts.neverRead}>
        {(items) => (
          <Rows>
            {items.map((statement) => (
              <StatementRow
                key={statement.id}
                statement={statement}
                currency={currency}
              />
            ))}
          </Rows>
        )}
      </PagedList>
    </>
  );
}

function StatementRow({ statement, currency }: Props): VNode {
  const { timeZone } = useBuilding();
  const path = { id: statement.id };
  const pollQuery = useApi(
    "/statements/{id}",
    { path },
    {
      enabled: statement.withdrawal?.isDone === false,
      pollWhile: (latest) => !latest.withdrawal?.isDone,
    },
  );
  const { withdrawal } = statement;
  const isDone = withdrawal?.isDone || pollQuery.data?.withdrawal?.isDone;
  // Reloads the list after the withdrawal, so that a file which has conflicted with this statement is checked again.
  useEffect(() => {
    if (isDone && !withdrawal?.isDone) void refetchAll();
  }, [isDone]);
  return (
    <Row
      title={statement.name}
      aside={
        withdrawal ? (
          <Badge>{isDone ? t.withdrawn : t.withdrawing}</Badge>
        ) : (
          <DialogButton
            title={t.withdraw}
            class="btn-sm"
            kind="danger"
            explain={explain}
            onSubmit={({ text }) =>
              api.post("/statements/{id}/withdraw", {
                path,
                body: { reason: text("reason") },
              })
            }
          >
            <p>{t.withdrawHelp({ name: statement.name })}</p>
            <ClosedPeriodNotice
              date={statement.from ?? statement.createdAt.slice(0, 10)}
            />
            <TextArea name="reason" label={t.reason} rows={2} />
          </DialogButton>
        )
      }
    >
      <StatementPeriod statement={statement} currency={currency} />
      {t.uploadedAt({ at: formatDateTime(statement.createdAt, timeZone) })} ·{" "}
      {withdrawal?.reason ??
        t.fresh({ credits: statement.fresh, debits: statement.freshDebits ?? 0 })}
      {statement.uploadAgain && <div class="text-warning-emphasis">{t.uploadAgain}</div>}
    </Row>
  );
}
