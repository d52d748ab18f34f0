/** The upload of the bank's statement, which is tried before it is booked. */

import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api } from "../../api/api.ts";
import { useApi, useList } from "../../api/hooks.ts";
import { ClosedNotice } from "../../invoices/closed-notice.tsx";
import { moment } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { TableImport } from "../../tables/table-import.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { TextArea } from "../../ui/fields.tsx";
import { Listed } from "../../ui/loaded.tsx";
import { Badge, Heading, Row, Rows } from "../../ui/page.tsx";
import { tell } from "../../ui/toast.tsx";
import { Frame, SetUpFirst } from "../frame.tsx";
import { t as all } from "../words.ts";
import { AllStatements } from "./all-statements.tsx";
import { Differences } from "./differences.tsx";
import { Opening } from "./opening.tsx";
import { LONGEST_NAME, Preview, type Props, Span } from "./preview.tsx";
import { columns, explain, t } from "./words.ts";

export default function Statements(): VNode {
  return (
    <Frame everywhere={<AllStatements />}>
      {({ iban, currency }) =>
        iban ? <Upload currency={currency} /> : <SetUpFirst>{t.needsIban}</SetUpFirst>
      }
    </Frame>
  );
}

function Upload({ currency }: { currency: string | null }): VNode {
  const { id } = useBuilding();
  const { route } = useLocation();
  const path = { id };
  // `Opening` says that the opening balance is missing.
  const gaps =
    useApi("/buildings/{id}/bank-account", { path }).data?.differences.filter(
      ({ from }) => from,
    ) ?? [];
  return (
    <>
      <TableImport
        request={(file, query) =>
          api.post("/buildings/{id}/statements", {
            path,
            file,
            query: { ...query, name: file.name.slice(-LONGEST_NAME) },
          })
        }
        columns={columns}
        several={["text"]}
        accept=""
        help={t.fileHelp}
        submit={t.bookStatement}
        explain={explain}
        onDone={() => {
          tell(t.statementBooked);
          route("/app/money/transfers");
        }}
      >
        {(preview) => <Preview of={preview} currency={currency} />}
      </TableImport>
      {currency && <Opening currency={currency} />}
      <Heading text={t.uploaded} />
      {currency && gaps.length > 0 && (
        <div class="alert alert-warning">
          <Differences of={gaps} currency={currency} />
        </div>
      )}
      <Listed
        from={useList("/buildings/{id}/statements", { path })}
        empty={all.neverRead}
      >
        {(items) => (
          <Rows>
            {items.map((one) => (
              <Uploaded key={one.id} of={one} currency={currency} />
            ))}
          </Rows>
        )}
      </Listed>
    </>
  );
}

function Uploaded({ of, currency }: Props): VNode {
  const { timeZone } = useBuilding();
  const path = { id: of.id };
  const polled = useApi(
    "/statements/{id}",
    { path },
    {
      enabled: of.withdrawal?.isDone === false,
      pollWhile: (one) => !one.withdrawal?.isDone,
    },
  );
  const { withdrawal } = of;
  const isDone = withdrawal?.isDone || polled.data?.withdrawal?.isDone;
  return (
    <Row
      title={of.name}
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
            <p>{t.withdrawHelp({ name: of.name })}</p>
            <ClosedNotice on={of.from ?? of.createdAt.slice(0, 10)} />
            <TextArea name="reason" label={t.reason} rows={2} />
          </DialogButton>
        )
      }
    >
      <Span of={of} currency={currency} />
      {t.uploadedAt({ at: moment(of.createdAt, timeZone) })} ·{" "}
      {withdrawal?.reason ?? t.fresh({ credits: of.fresh, debits: of.freshDebits ?? 0 })}
      {of.uploadAgain && <div class="text-warning-emphasis">{t.uploadAgain}</div>}
    </Row>
  );
}
