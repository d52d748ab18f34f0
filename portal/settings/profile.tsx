import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { api } from "../api/api.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { LANGUAGES, language } from "../language/language.ts";
import { loadTexts, setLocale } from "../language/texts.ts";
import { Initials, useAvatar } from "../photos/avatar.tsx";
import { type PictureChange, PictureField } from "../photos/picture-field.tsx";
import { shrinkPhoto } from "../photos/shrink.ts";
import { usePerson } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { Field, Select } from "../ui/fields.tsx";
import { Form, type FormValues } from "../ui/form.tsx";
import { Card } from "../ui/page.tsx";
import { showToast } from "../ui/toast.tsx";
import { common } from "../ui/words.ts";
import { DeleteAccount } from "./delete-account.tsx";
import { SettingsPage } from "./frame.tsx";
import { t } from "./words.ts";

export default function Profile(): VNode {
  const { me } = usePerson();
  const avatar = useAvatar(me.id);
  const [picture, setPicture] = useState<PictureChange>();
  const newLocale = useRef<string | undefined>(undefined);

  async function save({ text, optional }: FormValues): Promise<unknown> {
    if (picture) await api.put("/users/me/avatar", { file: await shrinkPhoto(picture) });
    if (picture === null) await api.delete("/users/me/avatar");
    const chosenLanguage = text("language");
    newLocale.current = chosenLanguage === language() ? undefined : chosenLanguage;
    return patchChanges("/users/me", {
      stored: me,
      body: {
        displayName: text("displayName"),
        phone: optional("phone")?.replace(/[\s()/-]/g, "") ?? null,
        // Don't send an unchanged language, so that a stored locale with a region, such as de-AT, is kept.
        ...(newLocale.current && { locale: newLocale.current }),
      },
    });
  }

  return (
    <SettingsPage>
      <Card>
        <Form
          submit={common.save}
          isEditing
          onSubmit={save}
          onDone={() => {
            setPicture(undefined);
            if (newLocale.current) setLocale(newLocale.current);
            // The confirmation waits for the texts of a new language.
            const confirm = (): void => showToast(common.saved);
            loadTexts().then(confirm, confirm);
          }}
        >
          <PictureField
            storedUrl={avatar}
            change={picture}
            onChange={setPicture}
            class="avatar"
          >
            <Initials name={me.displayName} />
          </PictureField>
          <p class="form-text">{t.pictureHelp}</p>
          <Field
            name="displayName"
            label={t.name}
            initial={me.displayName}
            autocomplete="name"
          />
          <Field
            name="phone"
            label={t.phone}
            help={t.phoneHelp}
            initial={me.phone ?? ""}
            type="tel"
            autocomplete="tel"
            optional
          />
          <Select
            name="language"
            label={t.language}
            initial={language()}
            choices={Object.entries(LANGUAGES)}
          />
        </Form>
      </Card>
      <Card title={t.homes}>
        <a class="btn btn-secondary" href="/app/join">
          {t.joinAnother}
        </a>
      </Card>
      <Card title={t.yourData}>
        <div class="d-flex flex-wrap gap-2">
          <ActionButton
            onClick={() =>
              import("./export-data.ts").then(({ saveOwnData }) => saveOwnData())
            }
          >
            {t.exportData}
          </ActionButton>
          <DeleteAccount />
        </div>
      </Card>
    </SettingsPage>
  );
}
