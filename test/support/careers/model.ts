/** The present facts of one building, and what follows from them. It shares no code with the product. */
import type { Person } from "../../../proof/world/product.ts";

export type Role = "manager" | "staff" | "provider";

export interface Member extends Person {
  name: string;
  roles: Set<Role>;
  /** The id of their time as deputy. */
  deputyId?: string;
  /** Their residency as a tenant. */
  tenancyId?: string;
  /** The marketplace knows them, and the building has admitted them there. */
  providerId?: string;
}

export interface Invitation {
  to: Member;
  role: Role;
  token: string;
  isOpen: boolean;
}

export interface Order {
  /** A word that only the texts of its ticket contain. */
  word: string;
  ticketId: string;
  quoteId: string;
  jobId: string;
  provider: Member;
  isOpen: boolean;
}

/** The firm's record of the flat that is sold. */
export interface Owner {
  name: string;
  contactId: string;
  login?: Member;
  residencyId?: string;
}

export interface House {
  people: Member[];
  invitations: Invitation[];
  orders: Order[];
  owner: Owner;
  /** The login that a manager has given the account of another flat's owner. */
  linked?: Member;
}

export const manages = (one: Member): boolean =>
  one.roles.has("manager") || one.deputyId !== undefined;
export const isStaff = (one: Member): boolean => manages(one) || one.roles.has("staff");
export const livesIn = ({ owner }: House, one: Member): boolean =>
  one.tenancyId !== undefined || owner.login === one;

export function expectRights(house: House, one: Member) {
  const isNeighbour = isStaff(one) || livesIn(house, one);
  return {
    building: isNeighbour || one.roles.has("provider"),
    post: isNeighbour,
    names: isNeighbour,
    people: manages(one),
    invoice: manages(one) || house.linked === one,
    orders: house.orders.map(({ provider, isOpen }) => ({
      ticket: isStaff(one) || (provider === one && isOpen && one.roles.has("provider")),
      job: manages(one) || provider === one,
      cancel: isOpen && (manages(one) || provider === one),
    })),
  };
}
