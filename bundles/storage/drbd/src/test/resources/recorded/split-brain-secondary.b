r0 role:Secondary suspended:no
  volume:0 minor:0 disk:UpToDate blocked:no
  peer connection:Connecting role:Unknown congested:no
    volume:0 replication:Off peer-disk:DUnknown resync-suspended:no

A78898FBD11E8E36:18E6FDE7F708E33E:510576047895C96E:510476047895C96F:1:1:0:0:0:0:0
