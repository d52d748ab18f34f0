import type { VNode } from "preact";
import type { SearchHit } from "../api/api.ts";
import { Badge, Row } from "../ui/page.tsx";
import { kinds } from "./words.ts";

const PLACES: Readonly<Record<SearchHit["type"], string>> = {
  ticket: "tickets",
  post: "posts",
  resource: "rooms",
  provider: "providers",
  listing: "services",
  document: "documents",
};
export const hrefOf = ({ type, id }: { type: string; id: string }): string =>
  `/app/${PLACES[type as SearchHit["type"]]}/${id}`;

export const HitRow = ({
  of,
  building,
}: {
  of: SearchHit;
  building?: string | false;
}): VNode => (
  <Row href={hrefOf(of)} title={of.title} aside={<Badge>{kinds[of.type]}</Badge>}>
    {building && `${building} · `}
    <Snippet html={of.snippet} />
  </Row>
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
