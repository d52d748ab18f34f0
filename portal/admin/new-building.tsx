import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api } from "../api/api.ts";
import { readAgain } from "../api/hooks.ts";
import { arriveIn } from "../entrance/arrive.ts";
import { here } from "../entrance/parts.tsx";
import { LANGUAGES, language } from "../language/language.ts";
import { texts } from "../language/texts.ts";
import { BuildingFields } from "../people/building-fields.tsx";
import { addAreas, UsualAreas } from "../people/common-areas.tsx";
import { listZones } from "../people/time-zone.tsx";
import { t as people } from "../people/words.ts";
import { inBuilding } from "../shell/address.ts";
import { usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { ActionButton } from "../ui/button.tsx";
import { Select } from "../ui/fields.tsx";
import { Form, type Values } from "../ui/form.tsx";
import { Card, Page } from "../ui/page.tsx";

const t = texts("admin");

export default function NewBuilding(): VNode {
  const { route } = useLocation();
  const { building } = usePerson();
  const zone = building?.timeZone ?? Intl.DateTimeFormat().resolvedOptions().timeZone;

  async function create({ text, optional, all }: Values): Promise<void> {
    const { id } = await api.post("/buildings", {
      body: {
        name: text("name"),
        address: text("address"),
        contact: optional("contact"),
        timeZone: text("timeZone"),
      },
    });
    await addAreas(id, all("area"));
    await arriveIn(id);
    // The frame must know the building before an address names it.
    await readAgain();
    route(inBuilding(id, "/app/setup"), true);
  }

  return (
    <Page
      title={building ? t.addBuilding : t.firstBuilding}
      actions={!building && <OtherLanguages />}
    >
      <p>{t.newBuildingHelp({ hasFees: installed.billing })}</p>
      <Card>
        <Form draft="building" submit={t.createBuilding} onSubmit={create}>
          <BuildingFields />
          <Select
            name="timeZone"
            label={people.timeZone}
            initial={zone}
            choices={listZones(zone)}
          />
          <UsualAreas />
        </Form>
      </Card>
    </Page>
  );
}

/** The first administrator's account is made by the server, in English, and the common areas get their names in its language. */
const OtherLanguages = (): VNode => (
  <>
    {Object.entries(LANGUAGES)
      .filter(([code]) => code !== language())
      .map(([code, name]) => (
        <ActionButton
          key={code}
          onClick={() => api.patch("/users/me", { body: { ...here(), locale: code } })}
        >
          <span lang={code}>{name}</span>
        </ActionButton>
      ))}
  </>
);
