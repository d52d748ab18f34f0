/** The start page's sections that lead a user into a building: offered flats, pending claims and the link for joining. */
import type { VNode } from "preact";
import { api, type Start } from "../api/api.ts";
import { waitForBuildingAccess } from "../entrance/wait-for-access.ts";
import { formatDay } from "../language/format.ts";
import { usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { ActionButton } from "../ui/button.tsx";
import { Row, Rows } from "../ui/page.tsx";
import { Section } from "./section.tsx";
import { t } from "./words.ts";

export function Homes({ start: { offers, claims } }: { start: Start }): VNode | null {
  const { selectBuilding } = usePerson();
  async function claim(unitId: string): Promise<void> {
    const { buildingId, status } = await api.post("/residencies", { body: { unitId } });
    if (status !== "verified") return;
    await waitForBuildingAccess(buildingId);
    selectBuilding(buildingId);
  }
  if (offers.length + claims.length === 0) return null;
  return (
    <Section title={t.homes}>
      <Rows>
        {offers.map(({ unitId, unitName, buildingName }) => (
          <Row
            key={unitId}
            title={`${unitName}, ${buildingName}`}
            aside={
              <ActionButton kind="primary" onClick={() => claim(unitId)}>
                {t.claim}
              </ActionButton>
            }
          >
            {t.offered}
          </Row>
        ))}
        {claims.map(({ id, unitName, buildingName, status, from }) => (
          <Row key={id} title={`${unitName}, ${buildingName}`}>
            {status === "upcoming" && from
              ? t.upcoming({ day: formatDay(from) })
              : t.pending}
          </Row>
        ))}
      </Rows>
    </Section>
  );
}

export const FirstSteps = (): VNode => (
  <Section title={t.begin}>
    <Rows>
      <Row title={t.join} href="/app/join">
        {t.joinHelp}
      </Row>
      {installed.marketplace && (
        <Row title={t.provide} href="/app/provider">
          {t.provideHelp}
        </Row>
      )}
    </Rows>
  </Section>
);
