import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { TABLE_LIMITS } from "#shared/tables/limits";
import { api, download, type ResponseBody } from "../api/api.ts";
import { formatDay } from "../language/format.ts";
import { useBuilding } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import type { Answers } from "../tables/import-report.ts";
import { FileErrors } from "../tables/notes.tsx";
import { TableImport } from "../tables/table-import.tsx";
import { ActionButton } from "../ui/button.tsx";
import type { FormValues } from "../ui/form.tsx";
import { FactList, Page } from "../ui/page.tsx";
import { showToast } from "../ui/toast.tsx";
import { ValidFromField } from "./flat-forms.tsx";
import { columns, importing } from "./import-words.ts";
import { RadioQuestion, readSamePerson, SamePersonQuestion } from "./same-person.tsx";
import { t } from "./words.ts";

type ImportResult = ResponseBody<"post", "/buildings/{id}/import">;

type Question = NonNullable<ImportResult["warnings"]>[number];

function PersonQuestion({ code, values }: Question): VNode {
  const { personId, lastDay, ...names } = values as Record<
    "personId" | "name" | "formerName",
    string
  > & { lastDay?: string; losesAccess: boolean };
  const words = { ...names, day: lastDay ? formatDay(lastDay) : "" };
  const toChoice = (answer: string, label: string) =>
    [`${personId}:${answer}`, label] as const;
  const name = `answer/${personId}`;
  if (code === "PERSON_MAY_HAVE_LEFT")
    return (
      <RadioQuestion
        name={name}
        question={importing.mayHaveLeft(words)}
        choices={[toChoice("left", importing.hasLeft), toChoice("new", importing.isNew)]}
      />
    );
  if (code === "TENANT_NOW_OWNER")
    return (
      <RadioQuestion
        name={name}
        question={importing.hasBought(words)}
        choices={[
          toChoice("bought", importing.bought),
          toChoice("left", importing.notBought),
        ]}
      />
    );
  return (
    <RadioQuestion
      name={name}
      question={`${importing.hasSold(words)} ${lastDay ? "" : importing.needsFirstDay(words)}`}
      choices={[
        ...(lastDay ? [toChoice("sold", importing.sold(words))] : []),
        toChoice("joint", importing.joint(words)),
      ]}
    />
  );
}

/** Returns the questions that are each about one person. A person who has several rows is asked about once. */
const listPersonQuestions = (questions: readonly Question[]): Question[] =>
  questions.filter(
    ({ values }, index) =>
      values?.personId &&
      questions.findIndex((other) => other.values?.personId === values.personId) ===
        index,
  );

function Questions({ questions }: { questions: Question[] }): VNode {
  const replaced = questions.filter(({ code }) => code === "PERSON_REPLACED");
  return (
    <>
      {replaced[0] && (
        <>
          <FileErrors errors={replaced} columns={columns} intro={importing.replaced} />
          <SamePersonQuestion question={importing.areSame} />
        </>
      )}
      {listPersonQuestions(questions).map((question) => (
        <PersonQuestion key={String(question.values?.personId)} {...question} />
      ))}
      {listPersonQuestions(questions).map(({ values }) => (
        <input
          key={String(values?.personId)}
          type="hidden"
          name="asked"
          value={String(values?.personId)}
        />
      ))}
    </>
  );
}

const readAnswers = (values?: FormValues): string | undefined =>
  values
    ?.getAll("asked")
    .map((personId) => values.text(`answer/${personId}`))
    .join() || undefined;

function renderFlatQuestion(
  { warnings = [] }: ImportResult,
  onAnswer: (answers: Answers) => void,
): VNode | false {
  const rows = warnings.filter(({ code }) => code === "UNIT_MAY_EXIST");
  return (
    rows.length > 0 && (
      <FileErrors errors={rows} columns={columns} intro={importing.mayExist}>
        <div class="d-flex flex-wrap gap-2 mt-3">
          {[false, true].map((isSameUnit) => (
            <button
              key={isSameUnit}
              type="button"
              class="btn btn-secondary"
              onClick={() => onAnswer({ isSameUnit })}
            >
              {isSameUnit ? importing.sameFlats : importing.newFlats}
            </button>
          ))}
        </div>
      </FileErrors>
    )
  );
}

const listAdded = (names: string[] = []): string | undefined =>
  names.join(", ") + (names.length < TABLE_LIMITS.maxTold ? "" : " …") || undefined;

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
            query: {
              ...query,
              validFrom,
              ...readSamePerson(values),
              answers: readAnswers(values),
            },
            file,
          })
        }
        dependsOn={validFrom ?? ""}
        columns={columns}
        repeatableColumns={["email", "phone"]}
        help={importing.help}
        submit={importing.submit}
        canSkip
        renderQuestion={renderFlatQuestion}
        renderFields={({ warnings = [] }) => <Questions questions={warnings} />}
        explain={{ IMPORT_UNCLEAR: importing.unclear }}
        onDone={onImported}
      >
        {({
          units,
          people,
          residenciesChanged,
          shareFactor,
          areas,
          addedUnits,
          addedPeople,
        }) => (
          <FactList
            facts={[
              [t.flats, importing.counts(units)],
              [importing.addedFlats, listAdded(addedUnits)],
              [t.people, importing.counts(people)],
              [
                importing.added,
                listAdded(
                  addedPeople?.map(({ name, unitName }) => `${name} (${unitName})`),
                ),
              ],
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
