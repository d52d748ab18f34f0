/**
 * The parameter and result schemas of the event library's actions for dead letters (events that a consumer has failed
 * to handle). The results are extended by the id of the building that each event belongs to.
 */
import Type, { type Static } from "typebox";
import {
  DeadLetterDetail as AnyDetail,
  DeadLetterItem as AnyItem,
  deadLetterSchemas as ofBackbone,
  page,
} from "#backbone/operations";
import { nullable } from "#shared/fields";

const buildingField = { buildingId: nullable(Type.String()) };
const Item = Type.Object({ ...AnyItem.properties, ...buildingField });
const Detail = Type.Object({ ...AnyDetail.properties, ...buildingField });
const withDetail = <P>({ params }: { params: P }) => ({ params, result: Detail });

export const deadLetterSchemas = {
  ...ofBackbone,
  list: { params: ofBackbone.list.params, result: page(Item) },
  show: withDetail(ofBackbone.show),
  edit: withDetail(ofBackbone.edit),
  replay: withDetail(ofBackbone.replay),
  discard: withDetail(ofBackbone.discard),
  restore: withDetail(ofBackbone.restore),
} as const;
export type DeadLetterResult<Q extends keyof typeof deadLetterSchemas> = Static<
  (typeof deadLetterSchemas)[Q]["result"]
>;
