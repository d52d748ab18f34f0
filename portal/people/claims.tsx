import type { VNode } from "preact";
import { useAllPages, useList } from "../api/hooks.ts";
import { formatTimeAgo } from "../language/format.ts";
import { useBuilding } from "../shell/person.ts";
import { PagedList } from "../ui/loaded.tsx";
import { Row, Rows } from "../ui/page.tsx";
import { PeoplePage } from "./parts.tsx";
import { relations, t } from "./words.ts";

export default function Claims(): VNode {
  const buildingId = useBuilding().id;
  const claims = useList("/residencies", { query: { buildingId, status: "pending" } });
  const partnerRequests =
    useAllPages("/residencies", { query: { buildingId, withPartnerRequest: true } })
      .data ?? [];
  return (
    <PeoplePage>
      {partnerRequests.length > 0 && (
        <Rows>
          {partnerRequests.map(({ id, claimant, unitName, partnerRequest }) => (
            <Row key={id} title={partnerRequest?.name} href={`/app/residencies/${id}`}>
              {unitName} · {t.askedBy({ name: claimant?.displayName ?? t.nameless })}
            </Row>
          ))}
        </Rows>
      )}
      <PagedList
        query={claims}
        empty={partnerRequests.length > 0 ? t.noOtherClaims : t.noClaims}
      >
        {(items) => (
          <Rows>
            {items.map(({ id, claimant, unitName, relation, createdAt }) => (
              <Row
                key={id}
                title={claimant?.displayName ?? t.nameless}
                href={`/app/residencies/${id}`}
              >
                {unitName} · {relations[relation]} · {formatTimeAgo(createdAt)}
              </Row>
            ))}
          </Rows>
        )}
      </PagedList>
    </PeoplePage>
  );
}
