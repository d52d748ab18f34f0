import type { VNode } from "preact";
import type { Building } from "../api/api.ts";
import { Field } from "../ui/fields.tsx";
import { t } from "./words.ts";

export const BuildingFields = ({ building }: { building?: Building }): VNode => (
  <>
    <Field name="name" label={t.buildingName} initial={building?.name} maxLength={120} />
    <Field name="address" label={t.address} initial={building?.address} maxLength={300} />
    <Field
      name="contact"
      label={t.contact}
      help={t.contactHelp}
      initial={building?.contact ?? ""}
      maxLength={200}
      optional
    />
  </>
);
