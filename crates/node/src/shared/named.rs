//! What the settings name on the ledger. A mistyped name stops no node, and would go unnoticed: no mail is sent, or no
//! erasure acknowledged.

use plenary_procedure::{
    state::{Group, Organization},
    values::Text,
};
use plenary_rpc::view::Check;
use plenary_store::{Error as StoreError, View};

use crate::{
    config::Config,
    shared::{Shared, status::Status},
    states::state,
};

impl Shared {
    /// What does not fit, if anything; the node is of use whatever it is.
    pub(crate) fn settings(&self, status: &Status) -> Option<Check> {
        // A node that is behind may not have come to it yet.
        if !self.has_caught_up(status).holds {
            return None;
        }
        // A store that cannot be read is told by who needs it.
        let slips = self.slips(&self.store.view().ok()?).ok()?;
        (!slips.is_empty()).then(|| Check { name: "settings", holds: true, words: slips.join("; "), since: None })
    }

    fn slips(&self, view: &View<'_>) -> Result<Vec<String>, StoreError> {
        let Config { name, web, vault, mail, .. } = &self.config;
        let organization = |id: &str| state::<Organization>(view, &format!("organization/{id}"));
        let mut slips = Vec::new();
        if let Some(seat) = self.seat().filter(|seat| seat.as_str() != name) {
            slips.push(format!("name is {name:?}, and this node's seat is {seat}"));
        }
        if let Some(Text(group)) = &web.group
            && state::<Group>(view, &format!("{group}/group"))?.is_none()
        {
            slips.push(format!("web.group names \"{group}\", which is no group on the ledger"));
        }
        let single = [("vault.organization", &vault.organization), ("vault.shared_with", &vault.shared_with)];
        let single = single.into_iter().filter_map(|(setting, id)| Some((setting, id.as_ref()?.0.as_str())));
        let tables = [("web.sites", &web.sites), ("mail.organizations", &mail.organizations)];
        let tables = tables.into_iter().flat_map(|(setting, rows)| rows.keys().map(move |id| (setting, id.as_str())));
        for (setting, id) in single.chain(tables) {
            if organization(id)?.is_none() {
                slips.push(format!("{setting} names {id:?}, which is no organisation on the ledger"));
            }
        }
        let has_node = |it: &Organization, node: &str| it.nodes.keys().any(|known| known.0.as_str() == node);
        if let Some(Text(holder)) = &vault.organization
            && organization(holder.as_str())?.is_some_and(|holder| !has_node(&holder, name))
        {
            slips.push(format!("{holder} has entrusted no key to a node {name:?}, so that it acknowledges no erasure"));
        }
        if let Some(sender) = mail.sender.as_ref().map(|it| it.0.as_str()).filter(|sender| sender != name) {
            // Only a node with a vault sends mail, and the ledger knows such a one by its seat or its entrusted key.
            let mut is_known = self.schedule().known.iter().any(|seat| seat.validator.name.as_str() == sender);
            for authority in &self.store.ledger().founding().authorities {
                is_known |= organization(authority.who.as_str())?.is_some_and(|it| has_node(&it, sender));
            }
            if !is_known {
                slips.push(format!("mail.sender names {sender:?}, which is no node on the ledger"));
            }
        }
        Ok(slips)
    }
}
