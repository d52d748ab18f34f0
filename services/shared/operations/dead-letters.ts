/** The backbone's actions on dead letters, with the building that each letter names. */
import Type, { type Static } from "typebox";
import {
  DeadLetterDetail as AnyDetail,
  DeadLetterItem as AnyItem,
  deadLetterSchemas as ofBackbone,
  page,
} from "#backbone/operations";
import { nullable } from "#shared/fields";

const tenant = { buildingId: nullable(Type.String()) };
const Item = Type.Object({ ...AnyItem.properties, ...tenant });
const Detail = Type.Object({ ...AnyDetail.properties, ...tenant });
const withDetail = <P>({ params }: { params: P }) => ({ params, result: Detail });

export const questions = {
  ...ofBackbone,
  list: { params: ofBackbone.list.params, result: page(Item) },
  show: withDetail(ofBackbone.show),
  edit: withDetail(ofBackbone.edit),
  replay: withDetail(ofBackbone.replay),
  discard: withDetail(ofBackbone.discard),
  restore: withDetail(ofBackbone.restore),
} as const;
export type Answer<Q extends keyof typeof questions> = Static<
  (typeof questions)[Q]["result"]
>;
