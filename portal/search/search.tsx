import { useQuery } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api } from "../api/api.ts";
import { useApi, useList } from "../api/hooks.ts";
import { useBuilding, usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { Field } from "../ui/fields.tsx";
import { Form } from "../ui/form.tsx";
import { PagedList, WhenLoaded } from "../ui/loaded.tsx";
import { Card, Page, Rows } from "../ui/page.tsx";
import { Announcement } from "../ui/toast.tsx";
import { getHitHref, HitRow } from "./hit.tsx";
import { SearchResults } from "./result-groups.tsx";
import { t } from "./words.ts";

const isQuestion = (text: string): boolean =>
  text.endsWith("?") || (text.match(/\p{L}{2,}/gu) ?? []).length > 3;

export default function Search(): VNode {
  const { query, route } = useLocation();
  const q = query.q ?? "";
  const buildingId = useBuilding().id;
  const { isManager, isStaff } = usePerson();
  const isStaffSearch = isStaff && !query.texts;
  const findQuery = useApi(
    "/find",
    { query: { q } },
    { enabled: q !== "" && isStaffSearch },
  );
  const hits = useList(
    "/search",
    { query: { q, buildingId: isStaff ? undefined : buildingId } },
    { enabled: q !== "" && !isStaffSearch },
  );
  const hasHits = Boolean(
    (isStaffSearch ? findQuery.data?.texts.items : hits.data)?.length,
  );
  // Don't ask the AI if the staff may be looking up a person. "Mrs Weber, Linden Street 12" has as many words as a
  // question, but isn't one.
  const mayBePersonLookup =
    isStaffSearch &&
    !q.endsWith("?") &&
    (findQuery.isPending || Boolean(findQuery.data?.households.items.length));
  return (
    <Page title={installed.ai ? t.title : t.search}>
      <Card>
        <Form
          key={q}
          submit={t.search}
          onSubmit={({ text }) =>
            route(`/app/search?${new URLSearchParams({ q: text("q") })}`)
          }
        >
          <Field
            name="q"
            label={t.words}
            help={
              isManager ? t.managerExample({ hasFees: installed.billing }) : t.example
            }
            initial={q}
            type="search"
            maxLength={200}
          />
        </Form>
      </Card>
      {installed.ai && isQuestion(q) && !mayBePersonLookup && (
        <AiAnswer question={q} buildingId={buildingId} hasHits={hasHits} />
      )}
      {q && isStaffSearch && (
        <WhenLoaded query={findQuery}>
          {(result) => <SearchResults result={result} q={q} />}
        </WhenLoaded>
      )}
      {q && !isStaffSearch && hits.data && (
        <Announcement key={q} text={t.found({ count: hits.data.length })} />
      )}
      {q && !isStaffSearch && (
        <PagedList query={hits} empty={t.nothing}>
          {(items) => (
            <Rows>
              {items.map((hit) => (
                <HitRow key={hit.id} hit={hit} />
              ))}
            </Rows>
          )}
        </PagedList>
      )}
      {q && <p class="small text-body-secondary mt-3">{t.notSearched}</p>}
    </Page>
  );
}

function AiAnswer({
  hasHits,
  ...body
}: {
  question: string;
  buildingId: string;
  hasHits: boolean;
}): VNode {
  // The query is never refetched, because each answer of the AI may cost money.
  const answerQuery = useQuery({
    queryKey: ["answer", body],
    queryFn: () => api.post("/ai/questions", { body }),
    staleTime: "static",
  });
  return (
    <Card title={t.answer}>
      <WhenLoaded query={answerQuery}>
        {({ found, answer, sources }) => (
          <>
            <p class="prose">{found ? answer : hasHits ? t.seeHits : t.noAnswer}</p>
            {found && answer && <Announcement text={`${t.answer}: ${answer}`} />}
            {sources.map((source) => (
              <div key={source.id} class="small">
                {t.source}: <a href={getHitHref(source)}>{source.title}</a>
              </div>
            ))}
          </>
        )}
      </WhenLoaded>
    </Card>
  );
}
