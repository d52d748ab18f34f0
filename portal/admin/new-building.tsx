import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api } from "../api/api.ts";
import { refetchAll } from "../api/hooks.ts";
import { getBrowserSettings } from "../entrance/parts.tsx";
import { waitForBuildingAccess } from "../entrance/wait-for-access.ts";
import { LANGUAGES, language } from "../language/language.ts";
import { texts } from "../language/texts.ts";
import { BuildingFields } from "../people/building-fields.tsx";
import { addAreas, DefaultAreasField } from "../people/common-areas.tsx";
import { listZones } from "../people/time-zone.tsx";
import { t as people } from "../people/words.ts";
import { inBuilding } from "../shell/address.ts";
import { usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { ActionButton } from "../ui/button.tsx";
import { Select } from "../ui/fields.tsx";
import { Form, type FormValues } from "../ui/form.tsx";
import { Card, Page } from "../ui/page.tsx";

const t = texts("admin");

export default function NewBuilding(): VNode {
  const { route } = useLocation();
  const { building } = usePerson();
  const zone = building?.timeZone ?? Intl.DateTimeFormat().resolvedOptions().timeZone;

  async function create({ text, optional, getAll }: FormValues): Promise<void> {
    const { id } = await api.post("/buildings", {
      body: {
        name: text("name"),
        address: text("address"),
        contact: optional("contact"),
        timeZone: text("timeZone"),
      },
    });
    await addAreas(id, getAll("area"));
    await waitForBuildingAccess(id);
    // Reload the list of buildings first, because the app's frame must know the new building before a URL refers to it.
    await refetchAll();
    route(inBuilding(id, "/app/setup"), true);
  }

  return (
    <Page
      title={building ? t.addBuilding : t.firstBuilding}
      actions={!building && <LanguageButtons />}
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
          <DefaultAreasField />
        </Form>
      </Card>
    </Page>
  );
}

/**
 * Buttons that switch the user's language. The server creates the first administrator's account in English, and the new
 * building's common areas are named in the user's language, so the user should be able to switch first.
 */
const LanguageButtons = (): VNode => (
  <>
    {Object.entries(LANGUAGES)
      .filter(([code]) => code !== language())
      .map(([code, name]) => (
        <ActionButton
          key={code}
          onClick={() =>
            api.patch("/users/me", { body: { ...getBrowserSettings(), locale: code } })
          }
        >
          <span lang={code}>{name}</span>
        </ActionButton>
      ))}
  </>
);
