import Type from "typebox";
import { Id, line, resource } from "#shared/fields";

export const AreaName = line(120);
export const AreaSchema = Type.Object({
  ...resource,
  buildingId: Id,
  name: Type.String(),
  retired: Type.Boolean({
    description: "True if no new tickets can be reported for this area.",
  }),
});
