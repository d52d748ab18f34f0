import { useQuery } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type SearchHit } from "../api/api.ts";
import { useList } from "../api/hooks.ts";
import { useBuilding, usePerson } from "../shell/person.ts";
import { Field } from "../ui/fields.tsx";
import { Form } from "../ui/form.tsx";
import { Listed, Loaded } from "../ui/loaded.tsx";
import { Badge, Card, Page, Row, Rows } from "../ui/page.tsx";
import { Problem } from "../ui/problem.tsx";
import { type RecordGroup, useRecords } from "./records.ts";
import { kinds, t } from "./words.ts";

const PLACES: Readonly<Record<SearchHit["type"], string>> = {
  ticket: "tickets",
  post: "posts",
  resource: "rooms",
  provider: "providers",
  listing: "services",
  document: "documents",
};
const hrefOf = ({ type, id }: { type: string; id: string }): string =>
  `/app/${PLACES[type as SearchHit["type"]]}/${id}`;

const isQuestion = (text: string): boolean =>
  text.endsWith("?") || text.split(" ").length > 3;

export default function Search(): VNode {
  const { query, route } = useLocation();
  const q = query.q ?? "";
  const buildingId = useBuilding().id;
  const hits = useList("/search", { query: { q, buildingId } }, { enabled: q !== "" });
  const { isManager } = usePerson();
  const groups = useRecords(q);
  const shown = groups.flatMap(({ rows }) => rows.map(({ id }) => id));
  const others = hits.data?.filter(({ id }) => !shown.includes(id));
  const hasTexts = groups.length === 0 || others?.length !== 0 || hits.more;
  return (
    <Page title={t.title}>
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
            help={isManager ? t.managerExample : t.example}
            initial={q}
            type="search"
            maxLength={200}
          />
        </Form>
      </Card>
      {isQuestion(q) && (
        <Answer
          question={q}
          buildingId={buildingId}
          hasHits={Boolean(hits.data?.length)}
        />
      )}
      {groups.map((group) => (
        <Records key={group.title} of={group} />
      ))}
      {groups.length > 0 && hasTexts && <h2 class="h5">{t.texts}</h2>}
      {q && hasTexts && (
        <Listed from={{ ...hits, data: others }} empty={t.nothing}>
          {(all) => (
            <Rows>
              {all.map((hit) => (
                <Row
                  key={hit.id}
                  href={hrefOf(hit)}
                  title={hit.title}
                  aside={<Badge>{kinds[hit.type]}</Badge>}
                >
                  <Snippet html={hit.snippet} />
                </Row>
              ))}
            </Rows>
          )}
        </Listed>
      )}
    </Page>
  );
}

const Records = ({
  of: { title, rows, error, more, isLoading },
}: {
  of: RecordGroup;
}): VNode => (
  <section aria-busy={isLoading} hidden={isLoading}>
    <h2 class="h5">{title}</h2>
    <Problem error={error} />
    <Rows>
      {rows.map((row) => (
        <Row key={row.id} href={row.href} title={row.title}>
          {row.detail}
        </Row>
      ))}
      {more && (
        <li class="list-group-item">
          <a href={more}>{t.showAll}</a>
        </li>
      )}
    </Rows>
  </section>
);

/** The API marks the found words in escaped text. Only that text is taken over. */
function Snippet({ html }: { html: string }): VNode {
  const { childNodes } = new DOMParser().parseFromString(html, "text/html").body;
  return (
    <>
      {[...childNodes].map(({ nodeName, textContent }, index) =>
        nodeName === "MARK" ? <strong key={index}>{textContent}</strong> : textContent,
      )}
    </>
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
