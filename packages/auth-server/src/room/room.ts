// A room's code is an invitation. Invitations are stored only as hashes, but the big screen must show this one again after
// a reload or a restart. So the code is derived from the server's secret and the invitation's creation time.
import { createHmac } from "node:crypto";
import { SIMULATED_PREFIX } from "@quorumbook/server-kit";
import type { Invitation, Invitations } from "../invitations/invitations.ts";
import { hashOfCode, spell } from "../second-factor/recovery-codes.ts";
import { HostKeys } from "./host-keys.ts";

const PLACES = 500;
/** Eight letters can be typed from the back row. At the general rate limit, guessing them takes an address centuries. */
const CODE_BYTES = 5;
/** This expiry tells the room's invitation from those that an admin has made at the desk. */
const EXPIRES_AT = Date.UTC(2200, 0) + 1;
const INVITATIONS_SEARCHED = 1_000;

type ByHost = Parameters<Invitations["end"]>[1];

export interface RoomCode {
  /** Null while the room is closed. */
  readonly code: string | null;
  readonly placesLeft: number;
}

export class Room {
  readonly #invitations: Invitations;
  readonly #secret: Buffer;
  readonly hostKeys: HostKeys;

  constructor(invitations: Invitations, secret: Buffer, hostKey: string) {
    this.#invitations = invitations;
    this.#secret = secret;
    this.hostKeys = new HostKeys(hostKey);
  }

  async code(): Promise<RoomCode> {
    const [newest] = await this.#ownInvitations();
    return { code: newest ? this.#codeAt(newest.createdAt) : null, placesLeft: newest?.usesLeft ?? 0 };
  }

  /** Under a simulated customer's name, somebody with the room's code would be missing from the host's list. */
  async isReserved({
    username,
    invitation = "",
  }: {
    readonly username: string;
    readonly invitation?: string;
  }): Promise<boolean> {
    return (
      username.startsWith(SIMULATED_PREFIX) &&
      hashOfCode(invitation) === hashOfCode((await this.code()).code ?? "")
    );
  }

  /** Also opens a closed room. */
  async replaceCode(by: ByHost): Promise<void> {
    await this.close(by);
    await this.#invitations.create(this.#codeAt(by.at), { uses: PLACES, expiresAt: EXPIRES_AT }, by);
  }

  async close(by: ByHost): Promise<void> {
    for (const { id } of await this.#ownInvitations()) await this.#invitations.end(id, by);
  }

  async #ownInvitations(): Promise<Invitation[]> {
    const all = await this.#invitations.list({ limit: INVITATIONS_SEARCHED, before: undefined });
    return all.filter(({ expiresAt }) => expiresAt === EXPIRES_AT);
  }

  #codeAt(createdAt: number): string {
    return spell(
      createHmac("sha256", this.#secret).update(`room code ${createdAt}`).digest().subarray(0, CODE_BYTES),
    );
  }
}
