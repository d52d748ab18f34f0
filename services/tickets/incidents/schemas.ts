import Type from "typebox";
import { Id, line, nullable, oneOf, resource, Time, text } from "#shared/fields";

export const IncidentTitle = line(140);
export const IncidentText = text(2000);
export const IncidentStatusSchema = oneOf("open", "resolved");
export const AffectedUnits = Type.Array(Id, {
  maxItems: 500,
  uniqueItems: true,
  description: "The affected units. An empty list means the whole building.",
});
export const ExpectedEnd = nullable(Time);

export const IncidentSchema = Type.Object({
  ...resource,
  buildingId: Id,
  buildingName: Type.String(),
  title: Type.String(),
  text: Type.String(),
  unitIds: Type.Array(Id),
  unitNames: Type.Optional(
    Type.Array(Type.String(), {
      description: "The names of the units, in the order of `unitIds`.",
    }),
  ),
  status: IncidentStatusSchema,
  expectedEndAt: nullable(Time),
  resolution: nullable(Type.String()),
  resolvedAt: nullable(Time),
});
