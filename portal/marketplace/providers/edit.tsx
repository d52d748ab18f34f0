/** Creates or changes one's own profile. */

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
import { useOwnProvider } from "../hooks.ts";
import { explain } from "../refusals.ts";
import { type Category, categories, terms } from "../words.ts";
import { BuildingChoice } from "./buildings.tsx";
import { t } from "./words.ts";

export default function EditProfile(): VNode {
  const own = useOwnProvider();
  return (
    <Page title={own.data === null ? t.create : t.edit} back="/app/provider">
      <WhenLoaded from={own}>{(one) => <ProfileForm of={one ?? undefined} />}</WhenLoaded>
    </Page>
  );
}

/** @throws InputError */
function profileOf({ text, optional, all }: FormValues) {
  if (all("categories").length === 0) throw new InputError(t.noTrade);
  if (all("buildingIds").length === 0) throw new InputError(t.noBuilding);
  const phone = [...text("phone")].filter((sign) => !" -/()".includes(sign)).join("");
  if (phone && !phone.startsWith("+")) throw new InputError(t.phoneHelp);
  return {
    name: text("name"),
    description: optional("description"),
    categories: all("categories") as Category[],
    buildingIds: all("buildingIds"),
    email: optional("email") ?? null,
    phone: phone || null,
    business: {
      address: text("address"),
      country: text("country").toUpperCase(),
      taxId: optional("taxId") ?? null,
    },
  };
}

function ProfileForm({ of }: { of: Provider | undefined }): VNode {
  const { route } = useLocation();
  function save(values: FormValues): Promise<unknown> {
    const body = profileOf(values);
    return of
      ? patchChanges("/providers/{id}", { stored: of, path: { id: of.id }, body })
      : api.post("/providers", { body });
  }
  return (
    <Card>
      <Form
        draft="provider"
        submit={common.save}
        isEditing={Boolean(of)}
        explain={explain}
        onSubmit={save}
        onDone={() => route("/app/provider", true)}
      >
        <Field
          name="name"
          label={t.name}
          initial={of?.name}
          maxLength={120}
          autoComplete="organization"
        />
        <TextArea
          name="description"
          label={terms.description}
          initial={of?.description}
          rows={3}
          maxLength={2_000}
          optional={!of?.description}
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
                  initial={of?.categories.includes(value as Category)}
                />
              </div>
            ))}
          </div>
        </fieldset>
        <BuildingChoice chosen={of?.buildingIds ?? []} />
        <h2 class="h5 mt-4">{t.contact}</h2>
        <p class="form-text">{t.contactHelp}</p>
        <Field
          name="phone"
          label={t.phone}
          help={t.phoneHelp}
          type="tel"
          initial={of?.phone ?? ""}
          optional
        />
        <Field
          name="email"
          label={t.email}
          type="email"
          initial={of?.email ?? ""}
          optional
        />
        <h2 class="h5 mt-4">{t.forInvoices}</h2>
        <Field
          name="address"
          label={t.address}
          initial={of?.business?.address}
          maxLength={300}
        />
        <Field
          name="country"
          label={t.country}
          help={t.countryHelp}
          initial={of?.business?.country}
          minLength={2}
          maxLength={2}
          autoComplete="country"
        />
        <Field
          name="taxId"
          label={t.taxId}
          initial={of?.business?.taxId ?? ""}
          maxLength={30}
          optional
        />
      </Form>
    </Card>
  );
}
