r0 role:Secondary suspended:no
  volume:0 minor:0 disk:UpToDate blocked:no
  peer connection:Connecting role:Unknown congested:no
    volume:0 replication:Off peer-disk:DUnknown resync-suspended:no

1C9DC1C3DAF199F2:510476047895C96F:0000000000000000:0000000000000000:1:1:0:0:0:0:0
