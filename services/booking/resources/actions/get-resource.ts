import { implement } from "#shared/domain/implement";
import { createResourceViewer } from "../../pictures/pictures.ts";
import { findResource } from "../../repository.ts";

export const getResource = implement("booking.getResource", async (context) => {
  const { params, actor, store } = context;
  const resource = await findResource(store.db, params.id, actor);
  return (await createResourceViewer(context))(resource);
});
