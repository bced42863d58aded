import { CheckoutError, hasDetails, type InvoiceDetails, type SignedInvoice, verifyDetails } from "mars-sdk";
import { detailFacts } from "../../actions/invoice-details";
import { type Answered, useLoad } from "../../state/hooks";

/** The details of a link, or null if none of the shop's `keys` vouches for them. */
export function useDetails(
  signed: SignedInvoice,
  keys: string[] | undefined,
): Answered<InvoiceDetails | null> {
  const verify = () =>
    verifyDetails(signed, keys ?? []).catch((error) =>
      error instanceof CheckoutError ? null : Promise.reject(error),
    );
  const verified = useLoad(
    ["invoice details", signed, keys],
    keys && hasDetails(signed) ? verify : undefined,
  );
  return hasDetails(signed) ? verified : { value: {} };
}

export function DetailList({ of }: { of: InvoiceDetails }) {
  const facts = detailFacts(of);
  if (facts.length === 0) return null;
  return (
    <dl className="facts-list">
      {facts.map(({ name, value }) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            <bdi>{value}</bdi>
          </dd>
        </div>
      ))}
    </dl>
  );
}
