import type { VNode } from "preact";
import { useAllPages } from "../api/hooks.ts";
import { Row, Rows } from "../ui/page.tsx";
import { describeStay, StatusBadge } from "./parts.tsx";
import { t } from "./words.ts";

const CURRENT_STATUSES = ["pending", "upcoming", "verified"];

/** Lists the flats in which the user lives or will live, and those that the user has claimed. */
export function OwnFlats(): VNode | null {
  const residencies = useAllPages("/residencies").data?.filter(({ status }) =>
    CURRENT_STATUSES.includes(status),
  );
  if (!residencies?.length) return null;
  return (
    <>
      <h2 class="h5 mt-4">{t.yourFlats}</h2>
      <Rows>
        {residencies.map((residency) => (
          <Row
            key={residency.id}
            title={`${residency.unitName}, ${residency.buildingName}`}
            href={`/app/residencies/${residency.id}`}
            aside={
              residency.status !== "verified" && <StatusBadge status={residency.status} />
            }
          >
            {describeStay(residency)}
          </Row>
        ))}
      </Rows>
    </>
  );
}
