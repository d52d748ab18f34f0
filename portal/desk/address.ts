/** The way back from a ticket leads to the filters and the page from which it was opened. */
let last = "/app/desk";

export const deskAddress = (): string => last;

export function rememberDesk(address: string): void {
  last = address;
}
