// With two admins, no member of staff can bet, so money in their account would only count as owed to customers.
import { invalidField } from "../../contract/invalid-field.ts";
import { listedUsers } from "../../security/listed-users.ts";
import type { SiteServices } from "../../services/site-services.ts";

/** Two admins have seen the credit, so it goes through while auth-server is away. @throws ProblemError `invalid_request` */
export async function refuseCreditToStaff(
  { postToAuth, secondPerson }: SiteServices,
  id: string,
): Promise<void> {
  if (!secondPerson.isOn) return;
  const staff: readonly string[] = await listedUsers(postToAuth, "staff").catch(() => []);
  if (staff.includes(id))
    throw invalidField("/id", "is a member of staff, who has no balance. Only a customer can be credited");
}
