import { useQuery } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api } from "../api/api.ts";
import { useApi, useList } from "../api/hooks.ts";
import { useBuilding, usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { Field } from "../ui/fields.tsx";
import { Form } from "../ui/form.tsx";
import { Listed, Loaded } from "../ui/loaded.tsx";
import { Card, Page, Rows } from "../ui/page.tsx";
import { FoundGroups } from "./found.tsx";
import { HitRow, hrefOf } from "./hit.tsx";
import { t } from "./words.ts";

const isQuestion = (text: string): boolean =>
  text.endsWith("?") || (text.match(/\p{L}{2,}/gu) ?? []).length > 3;

export default function Search(): VNode {
  const { query, route } = useLocation();
  const q = query.q ?? "";
  const buildingId = useBuilding().id;
  const { isManager, isStaff } = usePerson();
  const findsAll = isStaff && !query.texts;
  const found = useApi("/find", { query: { q } }, { enabled: q !== "" && findsAll });
  const hits = useList(
    "/search",
    { query: { q, buildingId: isStaff ? undefined : buildingId } },
    { enabled: q !== "" && !findsAll },
  );
  const hasHits = Boolean((findsAll ? found.data?.texts.items : hits.data)?.length);
  // "Mrs Weber, Linden Street 12" has as many words as a question, but is none.
  const mayBeCaller =
    findsAll &&
    !q.endsWith("?") &&
    (found.isPending || Boolean(found.data?.households.items.length));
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
      {installed.ai && isQuestion(q) && !mayBeCaller && (
        <Answer question={q} buildingId={buildingId} hasHits={hasHits} />
      )}
      {q && findsAll && (
        <Loaded from={found}>{(all) => <FoundGroups of={all} q={q} />}</Loaded>
      )}
      {q && !findsAll && (
        <Listed from={hits} empty={t.nothing}>
          {(all) => (
            <Rows>
              {all.map((hit) => (
                <HitRow key={hit.id} of={hit} />
              ))}
            </Rows>
          )}
        </Listed>
      )}
    </Page>
  );
}

function Answer({
  hasHits,
  ...body
}: {
  question: string;
  buildingId: string;
  hasHits: boolean;
}): VNode {
  // Asked once, because an answer may cost money.
  const asked = useQuery({
    queryKey: ["answer", body],
    queryFn: () => api.post("/ai/questions", { body }),
    staleTime: "static",
  });
  return (
    <Card title={t.answer}>
      <Loaded from={asked}>
        {({ found, answer, sources }) => (
          <>
            <p class="prose">{found ? answer : hasHits ? t.seeHits : t.noAnswer}</p>
            {sources.map((source) => (
              <div key={source.id} class="small">
                {t.source}: <a href={hrefOf(source)}>{source.title}</a>
              </div>
            ))}
          </>
        )}
      </Loaded>
    </Card>
  );
}
