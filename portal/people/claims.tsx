import type { VNode } from "preact";
import { useList } from "../api/hooks.ts";
import { ago } from "../language/format.ts";
import { useBuilding } from "../shell/person.ts";
import { Listed } from "../ui/loaded.tsx";
import { Row, Rows } from "../ui/page.tsx";
import { PeoplePage } from "./parts.tsx";
import { relations, t } from "./words.ts";

export default function Claims(): VNode {
  const buildingId = useBuilding().id;
  const claims = useList("/residencies", { query: { buildingId, status: "pending" } });
  return (
    <PeoplePage>
      <Listed from={claims} empty={t.noClaims}>
        {(all) => (
          <Rows>
            {all.map(({ id, claimant, unitName, relation, createdAt }) => (
              <Row
                key={id}
                title={claimant?.displayName ?? t.nameless}
                href={`/app/residencies/${id}`}
              >
                {unitName} · {relations[relation]} · {ago(createdAt)}
              </Row>
            ))}
          </Rows>
        )}
      </Listed>
    </PeoplePage>
  );
}
