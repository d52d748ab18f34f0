import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, download, type ResponseBody } from "../api/api.ts";
import { useBuilding } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { FileErrors } from "../tables/notes.tsx";
import { TableImport } from "../tables/table-import.tsx";
import { ActionButton } from "../ui/button.tsx";
import { FactList, Page } from "../ui/page.tsx";
import { showToast } from "../ui/toast.tsx";
import { ValidFromField } from "./flat-forms.tsx";
import { columns, importing } from "./import-words.ts";
import { readSamePerson, SamePersonQuestion } from "./same-person.tsx";
import { t } from "./words.ts";

type ImportResult = ResponseBody<"post", "/buildings/{id}/import">;

function Warnings({
  warnings,
}: {
  warnings: NonNullable<ImportResult["warnings"]>;
}): VNode {
  const omitted = warnings.filter(({ code }) => code === "OWNER_OMITTED");
  const replaced = warnings.filter(({ code }) => code === "PERSON_REPLACED");
  return (
    <>
      {omitted[0] && (
        <FileErrors errors={omitted} columns={columns} intro={importing.ownerOmitted} />
      )}
      {replaced[0] && (
        <>
          <FileErrors errors={replaced} columns={columns} intro={importing.replaced} />
          <SamePersonQuestion question={importing.areSame} />
        </>
      )}
      {warnings[0] && <p>{importing.checkDetails}</p>}
    </>
  );
}

export default function Import(): VNode {
  const { route, query } = useLocation();
  const back = query.from === "setup" ? "/app/setup" : "/app/people";
  const { id, name } = useBuilding();
  const path = { id };
  const [validFrom, setValidFrom] = useState<string>();
  function onImported({ units, people }: ImportResult): void {
    showToast(importing.done({ flats: units.added, people: people.added }));
    route(back);
  }
  const exportCsv = (): Promise<void> =>
    download(`${name}.csv`, "get", "/buildings/{id}/people.csv", { path });
  return (
    <Page
      title={t.import}
      back={back}
      actions={<ActionButton onClick={exportCsv}>{importing.export}</ActionButton>}
    >
      <p>{importing.intro({ building: name })}</p>
      {installed.billing && query.from !== "setup" && (
        <ValidFromField
          onChange={({ currentTarget }) => setValidFrom(currentTarget.value || undefined)}
        />
      )}
      <TableImport
        request={(file, query, values) =>
          api.post("/buildings/{id}/import", {
            path,
            query: { ...query, validFrom, ...readSamePerson(values) },
            file,
          })
        }
        dependsOn={validFrom ?? ""}
        columns={columns}
        repeatableColumns={["email", "phone"]}
        help={importing.help}
        submit={importing.submit}
        canSkip
        renderFields={({ warnings = [] }) => <Warnings warnings={warnings} />}
        onDone={onImported}
      >
        {({ units, people, residenciesChanged, shareFactor, areas }) => (
          <FactList
            facts={[
              [t.flats, importing.counts(units)],
              [t.people, importing.counts(people)],
              [importing.areas, areas || undefined],
              [importing.residencies, residenciesChanged || undefined],
              [
                columns.share,
                shareFactor > 1 && importing.multiplied({ by: shareFactor }),
              ],
            ]}
          />
        )}
      </TableImport>
    </Page>
  );
}
