/** The page on which a user creates or edits their own provider profile. */

import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type Provider } from "../../api/api.ts";
import { patchChanges } from "../../api/patch-changes.ts";
import { CheckField, Field, TextArea } from "../../ui/fields.tsx";
import { Form, type FormValues } from "../../ui/form.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Card, Page } from "../../ui/page.tsx";
import { InputError } from "../../ui/problem.tsx";
import { common } from "../../ui/words.ts";
import { explain } from "../error-texts.ts";
import { useOwnProvider } from "../hooks.ts";
import { type Category, categories, terms } from "../words.ts";
import { BuildingChoice } from "./buildings.tsx";
import { t } from "./words.ts";

export default function EditProfile(): VNode {
  const profileQuery = useOwnProvider();
  return (
    <Page title={profileQuery.data === null ? t.create : t.edit} back="/app/provider">
      <WhenLoaded query={profileQuery}>
        {(provider) => <ProfileForm provider={provider ?? undefined} />}
      </WhenLoaded>
    </Page>
  );
}

/**
 * Converts the form's values into the request body for a provider profile.
 * @throws InputError if no trade or no building is selected, or if the phone number doesn't begin with "+"
 */
function readProfile({ text, optional, getAll }: FormValues) {
  if (getAll("categories").length === 0) throw new InputError(t.noTrade);
  if (getAll("buildingIds").length === 0) throw new InputError(t.noBuilding);
  const phone = [...text("phone")]
    .filter((character) => !" -/()".includes(character))
    .join("");
  if (phone && !phone.startsWith("+")) throw new InputError(t.phoneHelp);
  return {
    name: text("name"),
    description: optional("description"),
    categories: getAll("categories") as Category[],
    buildingIds: getAll("buildingIds"),
    email: optional("email") ?? null,
    phone: phone || null,
    business: {
      address: text("address"),
      country: text("country").toUpperCase(),
      taxId: optional("taxId") ?? null,
    },
  };
}

function ProfileForm({ provider }: { provider: Provider | undefined }): VNode {
  const { route } = useLocation();
  function save(values: FormValues): Promise<unknown> {
    const body = readProfile(values);
    return provider
      ? patchChanges("/providers/{id}", {
          stored: provider,
          path: { id: provider.id },
          body,
        })
      : api.post("/providers", { body });
  }
  return (
    <Card>
      <Form
        draft="provider"
        submit={common.save}
        isEditing={Boolean(provider)}
        explain={explain}
        onSubmit={save}
        onDone={() => route("/app/provider", true)}
      >
        <Field
          name="name"
          label={t.name}
          initial={provider?.name}
          maxLength={120}
          autoComplete="organization"
        />
        <TextArea
          name="description"
          label={terms.description}
          initial={provider?.description}
          rows={3}
          maxLength={2_000}
          optional
        />
        <fieldset class="mb-3">
          <legend class="h5">{t.trades}</legend>
          <div class="row row-cols-2 row-cols-md-3 gx-2">
            {Object.entries(categories).map(([value, label]) => (
              <div key={value}>
                <CheckField
                  name="categories"
                  value={value}
                  label={label}
                  initial={provider?.categories.includes(value as Category)}
                />
              </div>
            ))}
          </div>
        </fieldset>
        <BuildingChoice selectedIds={provider?.buildingIds ?? []} />
        <h2 class="h5 mt-4">{t.contact}</h2>
        <p class="form-text">{t.contactHelp}</p>
        <Field
          name="phone"
          label={t.phone}
          help={t.phoneHelp}
          type="tel"
          initial={provider?.phone ?? ""}
          optional
        />
        <Field
          name="email"
          label={t.email}
          type="email"
          initial={provider?.email ?? ""}
          optional
        />
        <h2 class="h5 mt-4">{t.forInvoices}</h2>
        <Field
          name="address"
          label={t.address}
          initial={provider?.business?.address}
          maxLength={300}
        />
        <Field
          name="country"
          label={t.country}
          help={t.countryHelp}
          initial={provider?.business?.country}
          minLength={2}
          maxLength={2}
          autoComplete="country"
        />
        <Field
          name="taxId"
          label={t.taxId}
          initial={provider?.business?.taxId ?? ""}
          maxLength={30}
          optional
        />
      </Form>
    </Card>
  );
}
