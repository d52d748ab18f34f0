/** Prints, creates, lists and revokes the codes with which people join a flat. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, download, type Household } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { formatDay } from "../language/format.ts";
import type { Language } from "../language/language.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { CheckField } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { EmptyState, WhenLoaded } from "../ui/loaded.tsx";
import { Heading, Row, Rows } from "../ui/page.tsx";
import { explain } from "./explain.ts";
import { useHouseholds } from "./households.ts";
import {
  getOccupantName,
  LanguageField,
  type Occupant,
  RelationField,
  readRelation,
} from "./parts.tsx";
import { relations, t } from "./words.ts";

const downloadSheet = (
  id: string,
  { text }: FormValues,
  selection: { unitIds?: string[] | undefined; contactIds?: string[] },
): Promise<void> =>
  download(
    selection.contactIds ? t.personalCodesFile : t.codesFile,
    "post",
    "/buildings/{id}/code-sheet",
    {
      path: { id },
      body: { language: text("language") as Language, ...selection },
    },
  );

export function PrintCodes(props: {
  buildingId: string;
  unitIds?: string[];
  help: string;
}): VNode {
  const { buildingId, unitIds } = props;
  return (
    <DialogButton
      title={unitIds?.length === 1 ? t.printCode : t.printCodes}
      submit={t.savePdf}
      onSubmit={(values) => downloadSheet(buildingId, values, { unitIds })}
    >
      <p>{props.help}</p>
      <p>{t.codesAddPeople}</p>
      <LanguageField />
    </DialogButton>
  );
}

/** Prints a personal code for one listed person, or without `contactId` for the people whom the manager picks. */
export const PrintPersonalCodes = ({
  buildingId,
  contactId,
}: {
  buildingId: string;
  contactId?: string;
}): VNode => (
  <DialogButton
    class={contactId ? "btn-sm" : ""}
    title={contactId ? t.printPersonalCode : t.printPersonalCodes}
    submit={t.savePdf}
    explain={{ ...explain, INVALID_INPUT: t.pickPeople }}
    onSubmit={(values) =>
      downloadSheet(buildingId, values, {
        contactIds: contactId ? [contactId] : values.getAll("contactIds"),
      })
    }
  >
    <p>{t.personalCodesHelp}</p>
    <LanguageField />
    {!contactId && <PeopleChoice buildingId={buildingId} />}
  </DialogButton>
);

export const mayJoin = ({ status }: Occupant): boolean =>
  status === "listed" || status === "invited";

const PeopleChoice = ({ buildingId }: { buildingId: string }): VNode => (
  <WhenLoaded query={useHouseholds(buildingId)}>
    {({ items }) => (
      <fieldset class="mb-3">
        <legend class="fs-6 fw-semibold">{t.people}</legend>
        {items.flatMap(({ unitName, people }) =>
          people
            .filter(mayJoin)
            .map((person) => (
              <CheckField
                key={person.contactId}
                name="contactIds"
                value={person.contactId ?? ""}
                label={[
                  unitName,
                  getOccupantName(person),
                  relations[person.relation],
                ].join(" · ")}
                initial={person.email === null}
              />
            )),
        )}
      </fieldset>
    )}
  </WhenLoaded>
);

export function OpenCodes({ flat: { unitId: id, people } }: { flat: Household }): VNode {
  const codes = useAllPages("/units/{id}/codes", { path: { id } });
  // The server shows a code only in the response that creates it.
  const [created, setCreated] = useState<{ id: string; code: string }>();
  const create = async (values: FormValues): Promise<void> =>
    setCreated(
      await api.post("/units/{id}/codes", {
        path: { id },
        body: { relation: readRelation(values) },
      }),
    );
  const openCodes = codes.data?.filter(({ status }) => status !== "ended") ?? [];
  return (
    <>
      <Heading text={t.openCodes} />
      <WhenLoaded query={codes}>
        {() =>
          openCodes.length === 0 ? (
            <EmptyState>{t.noCodes}</EmptyState>
          ) : (
            <Rows>
              {openCodes.map(
                ({ id: codeId, contactId, relation, status, createdAt, expiresAt }) => {
                  const person = people.find(
                    (other) => contactId && other.contactId === contactId,
                  );
                  return (
                    <Row
                      key={codeId}
                      title={
                        person ? t.codeFor({ name: getOccupantName(person) }) : t.flatCode
                      }
                      aside={
                        <DialogButton
                          class="btn-sm"
                          title={t.revokeCode}
                          kind="danger"
                          onSubmit={() =>
                            api.delete("/units/{id}/codes/{codeId}", {
                              path: { id, codeId },
                            })
                          }
                        >
                          <p>{t.revokeCodeHelp}</p>
                        </DialogButton>
                      }
                    >
                      {relation && `${relations[relation]} · `}
                      {t.codeDays({
                        from: formatDay(createdAt),
                        to: formatDay(expiresAt),
                      })}
                      {status === "claim_only" && <div>{t.claimOnly}</div>}
                    </Row>
                  );
                },
              )}
            </Rows>
          )
        }
      </WhenLoaded>
      <div role="status">
        {created && openCodes.some((code) => code.id === created.id) && (
          <p class="alert alert-info">
            {t.newCode} <strong class="fs-5">{created.code}</strong>
          </p>
        )}
      </div>
      <DialogButton class="mb-3" title={t.createCode} explain={explain} onSubmit={create}>
        <p>{t.codesAddPeople}</p>
        <RelationField />
      </DialogButton>
    </>
  );
}
