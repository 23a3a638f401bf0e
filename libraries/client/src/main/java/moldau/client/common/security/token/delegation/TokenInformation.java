package moldau.client.common.security.token.delegation;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import moldau.client.common.security.auth.KafkaPrincipal;

/// A delegation token's owner, renewers and lifetime. It stays equal when the token is renewed.
public class TokenInformation {
    private final String tokenId;
    private final KafkaPrincipal owner;
    private final KafkaPrincipal tokenRequester;
    private final Collection<KafkaPrincipal> renewers;
    private final long issueTimestamp;
    private final long maxTimestamp;
    private long expiryTimestamp;

    public TokenInformation(String tokenId, KafkaPrincipal owner, Collection<KafkaPrincipal> renewers,
            long issueTimestamp, long maxTimestamp, long expiryTimestamp) {
        this(tokenId, owner, owner, renewers, issueTimestamp, maxTimestamp, expiryTimestamp);
    }

    public TokenInformation(String tokenId, KafkaPrincipal owner, KafkaPrincipal tokenRequester,
            Collection<KafkaPrincipal> renewers, long issueTimestamp, long maxTimestamp, long expiryTimestamp) {
        this.tokenId = tokenId;
        this.owner = owner;
        this.tokenRequester = tokenRequester;
        this.renewers = renewers;
        this.issueTimestamp = issueTimestamp;
        this.maxTimestamp = maxTimestamp;
        this.expiryTimestamp = expiryTimestamp;
    }

    public static TokenInformation fromRecord(String tokenId, KafkaPrincipal owner, KafkaPrincipal tokenRequester,
            Collection<KafkaPrincipal> renewers, long issueTimestamp, long maxTimestamp, long expiryTimestamp) {
        return new TokenInformation(
                tokenId, owner, tokenRequester, renewers, issueTimestamp, maxTimestamp, expiryTimestamp);
    }

    public String tokenId() {
        return tokenId;
    }

    public KafkaPrincipal owner() {
        return owner;
    }

    public String ownerAsString() {
        return owner.toString();
    }

    public KafkaPrincipal tokenRequester() {
        return tokenRequester;
    }

    public String tokenRequesterAsString() {
        return tokenRequester.toString();
    }

    public Collection<KafkaPrincipal> renewers() {
        return renewers;
    }

    public Collection<String> renewersAsString() {
        return renewers.stream().map(KafkaPrincipal::toString).toList();
    }

    public long issueTimestamp() {
        return issueTimestamp;
    }

    public long maxTimestamp() {
        return maxTimestamp;
    }

    public long expiryTimestamp() {
        return expiryTimestamp;
    }

    public void setExpiryTimestamp(long expiryTimestamp) {
        this.expiryTimestamp = expiryTimestamp;
    }

    public boolean ownerOrRenewer(KafkaPrincipal principal) {
        return owner.equals(principal) || tokenRequester.equals(principal) || renewers.contains(principal);
    }

    private List<Object> parts() {
        return Arrays.asList(tokenId, owner, tokenRequester, renewers, issueTimestamp, maxTimestamp);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TokenInformation that && parts().equals(that.parts());
    }

    @Override
    public int hashCode() {
        return parts().hashCode();
    }

    @Override
    public String toString() {
        return "token " + tokenId + " of " + owner + ", until " + expiryTimestamp;
    }
}
