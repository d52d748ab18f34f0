import type { VNode } from "preact";
import { useAll } from "../api/hooks.ts";
import { Row, Rows } from "../ui/page.tsx";
import { StatusBadge, stayOf } from "./parts.tsx";
import { t } from "./words.ts";

const CURRENT = ["pending", "upcoming", "verified"];

/** Where the reader lives, or has asked to. */
export function OwnFlats(): VNode | null {
  const own = useAll("/residencies").data?.filter(({ status }) =>
    CURRENT.includes(status),
  );
  if (!own?.length) return null;
  return (
    <>
      <h2 class="h5 mt-4">{t.yourFlats}</h2>
      <Rows>
        {own.map((one) => (
          <Row
            key={one.id}
            title={`${one.unitName}, ${one.buildingName}`}
            href={`/app/residencies/${one.id}`}
            aside={one.status !== "verified" && <StatusBadge of={one.status} />}
          >
            {stayOf(one)}
          </Row>
        ))}
      </Rows>
    </>
  );
}
