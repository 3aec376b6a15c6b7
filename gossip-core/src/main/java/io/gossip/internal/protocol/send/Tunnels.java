package io.gossip.internal.protocol.send;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import org.jspecify.annotations.Nullable;

/**
 * The members whose datagrams this node sends over TCP, because UDP does not pass between
 * the two. A node with a certificate sends all datagrams that way, so that TLS protects
 * them.
 */
public final class Tunnels {

	private final MembershipTable table;

	private final boolean isForAll;

	private final Set<Long> members = new TreeSet<>();

	/** The sender of the tunneled packet that is being handled, if there is one. */
	private @Nullable Address asker;

	private @Nullable Address askersConnection;

	public Tunnels(MembershipTable table, boolean isForAll) {
		this.isForAll = isForAll;
		this.table = table;
	}

	/** Opens the tunnel to a member, and returns whether it was closed. */
	public boolean open(long member) {
		return this.members.add(member);
	}

	/** Closes the tunnel to a member, and returns whether it was open. */
	public boolean close(long member) {
		return this.members.remove(member);
	}

	/** Returns whether this node has no UDP at all. */
	public boolean isForAll() {
		return this.isForAll;
	}

	public boolean isOpen(long member) {
		return this.isForAll || (!this.members.isEmpty() && this.members.contains(member));
	}

	/** Returns the live members to which a tunnel is open. */
	public List<Member> liveMembers() {
		return this.members.stream()
			.map(this.table::slotOf)
			.filter((slot) -> slot != MembershipTable.NO_SLOT && this.table.isLive(slot))
			.<Member>map(this.table::member)
			.toList();
	}

	/**
	 * Sends the answers to a tunneled packet back on its connection, until
	 * {@link #endAnswers()}.
	 * @return the address that counts as the source of the packet. That of a known sender
	 * is its advertised one, which outlives the connection.
	 */
	public Address beginAnswers(Address connection, PacketHeader header) {
		int slot = this.table.slotOf(header.sender());
		boolean isKnown = slot != MembershipTable.NO_SLOT && this.table.member(slot).startId() == header.startId();
		Address source = isKnown ? this.table.member(slot).address() : connection;
		this.asker = source;
		this.askersConnection = connection;
		return source;
	}

	public void endAnswers() {
		this.asker = null;
	}

	/** Returns the connection that must carry a datagram, or null to send it by UDP. */
	@Nullable Address connectionFor(Address to, PacketEncoder packet) {
		if (this.asker != null && this.asker.equals(to)) {
			return this.askersConnection;
		}
		if (this.isForAll) {
			return to;
		}
		if (this.members.isEmpty() || !isOpen(packet.destination())) {
			return null;
		}
		// Any other address is the source of a datagram, and may accept no connections.
		int slot = this.table.slotOf(packet.destination());
		return (slot != MembershipTable.NO_SLOT && this.table.member(slot).address().equals(to)) ? to : null;
	}

}
