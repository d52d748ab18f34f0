/** The upload of the bank's statement, which is tried before it is booked. */
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type BankStatement } from "../../api/api.ts";
import { useList } from "../../api/hooks.ts";
import { day, moment, money } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { TableImport } from "../../tables/table-import.tsx";
import { Listed } from "../../ui/loaded.tsx";
import { Row, Rows } from "../../ui/page.tsx";
import { tell } from "../../ui/toast.tsx";
import { Frame, Heading, SetUpFirst } from "../frame.tsx";
import { t as all } from "../words.ts";
import { columns, explain, t } from "./words.ts";

const LONGEST_NAME = 100;

export default function Statements(): VNode {
  return (
    <Frame>
      {({ iban }) => (iban ? <Upload /> : <SetUpFirst>{t.needsIban}</SetUpFirst>)}
    </Frame>
  );
}

function Upload(): VNode {
  const { id, timeZone } = useBuilding();
  const { route } = useLocation();
  const path = { id };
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
        {(preview) => <Preview of={preview} />}
      </TableImport>
      <Heading text={t.uploaded} />
      <Listed
        from={useList("/buildings/{id}/statements", { path })}
        empty={all.neverRead}
      >
        {(items) => (
          <Rows>
            {items.map((one) => (
              <Row key={one.id} title={one.name}>
                {moment(one.createdAt, timeZone)} ·{" "}
                {t.fresh(one.fresh, one.freshDebits ?? 0)}
              </Row>
            ))}
          </Rows>
        )}
      </Listed>
    </>
  );
}

function Preview({ of }: { of: BankStatement }): VNode {
  const { transfers, debits, fresh, freshDebits = 0, reading, preview = [] } = of;
  const known = transfers + debits - fresh - freshDebits;
  const skipped = [...(reading?.otherAccounts ?? []), ...(reading?.otherFiles ?? [])];
  return (
    <>
      <p>
        {t.fresh(fresh, freshDebits)} {known > 0 && t.known(known)}{" "}
        {reading?.pending ? t.pending(reading.pending) : null}
      </p>
      {reading?.balanced === false && <p class="alert alert-warning">{t.unbalanced}</p>}
      {skipped.length > 0 && (
        <p class="alert alert-warning">{t.skipped(skipped.join(", "))}</p>
      )}
      {preview.length > 0 && (
        <table class="table figures mb-0">
          <thead>
            <tr>
              <th>{preview.length < fresh + freshDebits ? t.firstEntries : t.entries}</th>
              <th class="figure-cell">{columns.amount}</th>
            </tr>
          </thead>
          <tbody>
            {preview.map((one, at) => (
              <tr key={at}>
                <td>
                  {one.name}
                  <div class="small text-body-secondary">
                    {day(one.day)} · {one.text}
                  </div>
                </td>
                <td class="figure-cell">{money(one.amount, one.currency)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </>
  );
}
