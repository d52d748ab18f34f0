import { implement } from "#shared/domain/implement";
import { prepareView } from "../../pictures/pictures.ts";
import { findResource } from "../../repository.ts";

export const getResource = implement("booking.getResource", async (context) => {
  const { params, actor, store } = context;
  const resource = await findResource(store.db, params.id, actor);
  return (await prepareView(context))(resource);
});
