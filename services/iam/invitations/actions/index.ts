export * from "./invitations.ts";
export * from "./staff-invitations.ts";
