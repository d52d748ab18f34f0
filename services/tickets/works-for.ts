import type { Call } from "#backbone";

/** Whether tickets of the building can be assigned to the person. Existing assignments remain while this is true. */
export async function worksFor(
  call: Call,
  userId: string,
  buildingId: string,
): Promise<boolean> {
  const { allowed } = await call("iam.hasRole", {
    userId,
    buildingId,
    roles: ["staff", "manager"],
  });
  return allowed;
}
