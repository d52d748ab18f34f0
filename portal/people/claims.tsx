import type { VNode } from "preact";
import { useAllPages, useList } from "../api/hooks.ts";
import { formatTimeAgo } from "../language/format.ts";
import { useBuilding } from "../shell/person.ts";
import { PagedList } from "../ui/loaded.tsx";
import { Row, Rows } from "../ui/page.tsx";
import { PartnerRequestRows } from "./partner.tsx";
import { MovedOutNote, PeoplePage } from "./parts.tsx";
import { relations, t } from "./words.ts";

export default function Claims(): VNode {
  const buildingId = useBuilding().id;
  const claims = useList("/residencies", { query: { buildingId, status: "pending" } });
  const partnerRequests =
    useAllPages("/residencies", { query: { buildingId, withPartnerRequest: true } })
      .data ?? [];
  return (
    <PeoplePage>
      {partnerRequests.length > 0 && <PartnerRequestRows requests={partnerRequests} />}
      <PagedList
        query={claims}
        empty={partnerRequests.length > 0 ? t.noOtherClaims : t.noClaims}
      >
        {(items) => (
          <Rows>
            {items.map(({ id, claimant, unitName, relation, createdAt, movedOut }) => (
              <Row
                key={id}
                title={claimant?.displayName ?? t.nameless}
                href={`/app/residencies/${id}`}
              >
                {unitName} · {relations[relation]} · {formatTimeAgo(createdAt)}
                <MovedOutNote movedOut={movedOut} />
              </Row>
            ))}
          </Rows>
        )}
      </PagedList>
    </PeoplePage>
  );
}
